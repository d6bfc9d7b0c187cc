package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.cache.CacheBuilder;
import java.util.concurrent.ConcurrentMap;
import labkit.junit.SimulatedTest;

class GuavaBugTest {

  @SimulatedTest
  void computingOneKeyFromSeveralThreadsTerminates() throws Exception {
    ConcurrentMap<Integer, Integer> squares =
        CacheBuilder.newBuilder().<Integer, Integer>build().asMap();
    Concurrently.Task lookUp = () -> assertEquals(49, squares.computeIfAbsent(7, n -> n * n));
    Concurrently.run(lookUp, lookUp, lookUp);
  }
}
