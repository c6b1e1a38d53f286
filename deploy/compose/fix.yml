# Adds the FIX ports and their certificate to docker-compose.yml. See README.md.
services:
  gateway:
    ports: ["127.0.0.1:9000-9002:9000-9002"]
    secrets: [fix-certificate, fix-key]
  gateway2:
    ports: ["127.0.0.1:9003-9005:9000-9002"]
    secrets: [fix-certificate, fix-key]

secrets:
  fix-certificate: {file: ./keys/fix-certificate.pem}
  fix-key: {file: ./keys/fix-key.pem}
