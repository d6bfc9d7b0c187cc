package libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import labkit.junit.SimulatedTest;

class CaffeineBugTest {

  @SimulatedTest(seeds = 1000)
  void reportsEachRemovedValueOnce() throws Exception {
    List<Integer> released = new CopyOnWriteArrayList<>();
    Cache<String, Integer> handles =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(1)
            .<String, Integer>removalListener((_, handle, _) -> released.add(handle))
            .build();
    handles.put("old", 1);
    Concurrently.run(
        () -> handles.put("new", 2), () -> handles.put("old", 3), () -> handles.put("new", 4));
    handles.invalidateAll();
    assertThat(released).containsExactlyInAnyOrder(1, 2, 3, 4);
  }
}
