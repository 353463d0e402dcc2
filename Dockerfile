# The page behind nginx: docker build -t mesoscope . && docker run -p 8080:80 mesoscope
FROM node:26-alpine AS build
WORKDIR /mesoscope
COPY . .
RUN npm ci

FROM build AS package
RUN npm pack --pack-destination /tmp

# The command: docker build --target command -t mesoscope-command . && docker run mesoscope-command run first-app
FROM node:26-alpine AS command
COPY --from=package /tmp/*.tgz /tmp/
RUN npm install --global --ignore-scripts /tmp/*.tgz && rm /tmp/*.tgz
USER node
ENTRYPOINT ["mesoscope"]

FROM nginx:alpine AS page
COPY docs/hosting/nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /mesoscope/dist /usr/share/nginx/html
