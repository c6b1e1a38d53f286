package io.lockstep.deploy.checker;

/** The protocols over which a client reaches the exchange. */
enum Protocol
{
    HTTP, WEBSOCKET, SBE, KAFKA, FIX;

    boolean isGateway()
    {
        return HTTP == this || WEBSOCKET == this || FIX == this;
    }
}
