package io.lockstep.deploy.checker;

/** The protocols over which a client reaches the exchange. */
enum Protocol
{
    HTTP, WEBSOCKET, SBE, KAFKA;

    boolean isGateway()
    {
        return HTTP == this || WEBSOCKET == this;
    }
}
