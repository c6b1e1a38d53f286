package io.lockstep.deploy.released;

import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

import static io.lockstep.deploy.released.ReleasedFiles.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The instance that release e7cff65d left opens at its own feature level, and answers the recorded requests as that
 * release did, also at the latest level. Its exports, proofs, event archive and backup stay valid.
 */
@Tag("system")
@Tag("slow")
@Timeout(900)
class ReleasedRequestsTest extends RecordedRequestsFixture
{
    @Test
    void shouldOpenTradeOnAndRestore() throws Exception
    {
        unpack("e7cff65d");
        up();
        assertAnswers("at opening");
        assertAnswers("state of levels 5 to 7");
        assertAnswers("from the store");
        assertEquals(7, client.featureLevel());

        run("admin", "feature-level", "--dir", instance.dir());
        client.awaitFeatureLevel(FeatureLevel.LATEST);
        assertAnswers("reopening");
        assertAnswers("trading on at levels 5 to 7");
        assertAnswers("trading on");
        assertAnswersByAge("listen keys", Duration.ofHours(1));
        assertAnswersByAge("approvals", Duration.ofDays(1));
        assertAnswersByAge("verdicts", Duration.ofDays(7));
        assertRecords(4002, 5003);

        restoreBackup();
        assertAnswers("restored from the backup");
    }
}
