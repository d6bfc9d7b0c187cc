package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import labkit.messages.RaftMessage;
import org.junit.jupiter.api.Test;

class KnownLogTermsTest {

  @Test
  void anUpdatedLogEqualsOneThatIsBuiltFromScratch() {
    Random random = new Random(1);
    LogTable table = new LogTable();
    for (int round = 0; round < 200; round++) {
      KnownLogTerms log = new KnownLogTerms();
      List<Consumer<KnownLogTerms>> changes = new ArrayList<>();
      for (int step = 0; step < 30; step++) {
        int index = random.nextInt(1, 20);
        int term = random.nextInt(1, 4);
        RaftMessage append =
            RaftMessage.of(
                "Raft.appendEntries",
                SyntheticRun.json(SyntheticRun.appendEntries(0, term, index, 2, 0)));
        changes.add(random.nextInt(4) > 0 ? it -> it.put(index, term) : it -> it.learnFrom(append));
        changes.getLast().accept(log);
        KnownLogTerms fresh = new KnownLogTerms();
        changes.forEach(change -> change.accept(fresh));
        int first = 1 + step / 20;
        int last = random.nextBoolean() ? 22 : random.nextInt(22);
        assertThat(log.store(first, last, table)).isEqualTo(fresh.store(first, last, table));
      }
    }
  }
}
