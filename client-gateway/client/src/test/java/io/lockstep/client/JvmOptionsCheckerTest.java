package io.lockstep.client;

import org.junit.jupiter.api.Test;

import javax.xml.parsers.SAXParser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class JvmOptionsCheckerTest
{
    @Test
    void shouldNameTheOptionForTheModuleThatNeedsIt()
    {
        final Module closed = SAXParser.class.getModule();
        final String message =
            assertThrows(IllegalStateException.class, () -> JvmOptionsChecker.check(closed)).getMessage();
        assertEquals(
            "Java must be started with --add-opens java.base/jdk.internal.misc=java.xml", message);
    }

    @Test
    void shouldGoOnWhenTheOptionIsGiven()
    {
        JvmOptionsChecker.check(JvmOptionsCheckerTest.class.getModule());
    }
}
