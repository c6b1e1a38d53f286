# Builds the image without a local Maven. "mvn package -Ppackages" builds the same image without Docker.
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -DskipTests package -am -pl deploy/package \
 && mv deploy/package/target/lockstep-*/ /opt/lockstep \
 && rm -r /opt/lockstep/lib/servers /opt/lockstep/classpath/kafka /opt/lockstep/classpath/cassandra

FROM eclipse-temurin:25-jre-jammy
COPY --from=build /opt/lockstep /opt/lockstep
RUN mkdir -p /var/lib/lockstep && chmod 1777 /var/lib/lockstep
USER 1000:1000
ENTRYPOINT ["/opt/lockstep/bin/run"]
