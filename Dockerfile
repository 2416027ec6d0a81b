ARG GO_VERSION=1.27
FROM --platform=$BUILDPLATFORM golang:$GO_VERSION AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN go run ./internal/publish/bundle/mksite dist && cp -R dist/. internal/publish/bundle/site/
RUN go run ./internal/publish/build/mknotices >notices.txt
ARG TARGETOS TARGETARCH
RUN CGO_ENABLED=0 GOOS=$TARGETOS GOARCH=$TARGETARCH \
    go build -trimpath -ldflags='-s -w' -o /out/etcdscope ./cmd/etcdscope && mkdir /out/data

FROM gcr.io/distroless/static-debian13:nonroot
COPY --from=build /out/etcdscope /usr/local/bin/etcdscope
COPY --from=build /src/LICENSE /src/notices.txt /usr/share/doc/etcdscope/
COPY --from=build --chown=65532:65532 /out/data /data
ENV ETCDSCOPE_LISTEN=:8080 ETCDSCOPE_DATA=/data ETCDSCOPE_LOG_FORMAT=json
VOLUME /data
EXPOSE 8080
ENTRYPOINT ["etcdscope"]
CMD ["serve"]
