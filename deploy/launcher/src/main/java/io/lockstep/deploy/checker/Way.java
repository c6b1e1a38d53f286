package io.lockstep.deploy.checker;

/** A way into the exchange. */
enum Way
{
    HTTP, WEBSOCKET, SBE, KAFKA;

    boolean isGateway()
    {
        return HTTP == this || WEBSOCKET == this;
    }
}
