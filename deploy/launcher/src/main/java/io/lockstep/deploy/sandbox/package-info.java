/**
 * The namespaces in which {@code lockstep run} starts a bot, and the relays that connect them to the gateway:
 *
 * <pre>
 * bot --TLS--&gt; InnerRelay --Unix socket--&gt; OuterRelay --TCP--&gt; gateway
 * </pre>
 *
 * The {@code lockstep} script replaces itself with the bot. So no process stands between the caller and the bot, and
 * signals, job control and the exit status need no forwarding.
 */
package io.lockstep.deploy.sandbox;
