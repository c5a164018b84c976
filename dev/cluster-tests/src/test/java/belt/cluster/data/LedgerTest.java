package belt.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private final Ledger ledger = new Ledger();

    private static BitSet rows(int... numbers) {
        var rows = new BitSet();
        IntStream.of(numbers).forEach(rows::set);
        return rows;
    }

    @Test
    void reportsMissingRowsAndToleratesUnacknowledgedOnes() {
        IntStream.of(1, 2).forEach(ledger::acknowledge);
        assertThat(ledger.reconcile(rows(1, 3))).isEqualTo(rows(2));
    }

    @Test
    void aRollbackExcusesOnlyRowsAfterItsDeploymentBegan() {
        IntStream.of(1, 2, 3).forEach(ledger::acknowledge);
        ledger.backedUp(rows(1));
        ledger.permitRollback(rows(1, 2));
        assertThat(ledger.reconcile(rows(1))).isEqualTo(rows(2));
    }

    @Test
    void aRestoreExcusesOnlyRowsAfterTheBackupAndOnlyOnce() {
        IntStream.of(1, 2, 3).forEach(ledger::acknowledge);
        ledger.backedUp(rows(1, 2));
        ledger.permitRestore(true);
        assertThat(ledger.reconcile(rows(1))).isEqualTo(rows(2));
        ledger.acknowledge(4);
        assertThat(ledger.reconcile(rows(1))).isEqualTo(rows(4));
    }
}
