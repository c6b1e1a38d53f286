package io.lockstep.deploy.chaos.topology;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class InstalledTopologyTest
{
    private static final List<String> RULES = List.of(
        "\t\ttcp dport 20006 ip saddr { 10.0.0.1, 10.0.0.2 } accept",
        "\t\ttcp dport 3001 ip saddr 10.0.0.1 accept",
        "\t\ttcp dport 20006 counter packets 0 bytes 0 drop",
        "\t\tudp dport 20400-20463 counter packets 7 bytes 420 drop");

    @ParameterizedTest
    @CsvSource({
        "tcp, 0.0.0.0:20006, true", "udp, 0.0.0.0:20006, false", "tcp, *:3001, false", "tcp, 127.0.0.1:3001, true",
        "udp, 10.0.0.1:20400, true", "udp, 10.0.0.1:20463, true", "udp, 10.0.0.1:20464, false"})
    void shouldFindASocketThatNoRuleRestricts(final String protocol, final String address, final boolean isRestricted)
    {
        assertEquals(
            isRestricted, InstalledTopology.isRestricted(protocol + " UNCONN 0 0  " + address + " 0.0.0.0:*", RULES));
    }
}
