# Adds the two order-by-order feeds: docker compose -f docker-compose.yml -f feed.yml up
services:
  gateway:
    secrets: [feed-key]

  gateway2:
    secrets: [feed-key]

  feed-a: &feed
    image: lockstep:0.8.0
    user: "${LOCKSTEP_UID:-1000}:${LOCKSTEP_GID:-1000}"
    restart: unless-stopped
    stop_grace_period: 30s
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    command: [feed, /etc/lockstep/feed.properties]
    # The heap plus 1 GB.
    mem_limit: ${LOCKSTEP_FEED_MEMORY:-1536m}
    environment:
      LOCKSTEP_FEED_HEAP: ${LOCKSTEP_FEED_HEAP:-512m}
    shm_size: 256m
    networks:
      cluster: {aliases: [feed-a-of-cluster]}
      edge: {}
    # WebSocket only. A reader over Aeron UDP joins the network "edge".
    ports: ["127.0.0.1:20007:20007"]
    secrets: [feed-key]
    volumes:
      - ./config/feed-a.properties:/etc/lockstep/feed.properties:ro
      - feed-a:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive:ro
    healthcheck:
      # Alive is enough, or "up --wait" would wait for genesis.
      test: ["CMD", "/opt/lockstep/bin/ready", "20008", "/livez"]
      interval: 5s
      timeout: 3s
      retries: 12
      start_period: 60s

  feed-b:
    <<: *feed
    networks:
      cluster: {aliases: [feed-b-of-cluster]}
      edge: {}
    ports: ["127.0.0.1:20107:20007"]
    volumes:
      - ./config/feed-b.properties:/etc/lockstep/feed.properties:ro
      - feed-b:/var/lib/lockstep
      - ${LOCKSTEP_EVENT_ARCHIVE:-event-archive}:/var/lib/lockstep-archive:ro

volumes:
  feed-a: {}
  feed-b: {}

secrets:
  feed-key:
    file: ./keys/feed.key
