package labkit.usercode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import kvraft.rpc.PutArgs;
import kvsrv.KvServer;
import org.junit.jupiter.api.Test;

class ObjectSizeTest {

  private static final String LONG_STRING = "x".repeat(1_000);

  @Test
  void countsASharedValueOnce() {
    KvServer server = new KvServer();
    long before = ObjectSize.ofReachable(server);
    server.put(new PutArgs("a", LONG_STRING, 0));
    long one = ObjectSize.ofReachable(server) - before;
    assertThat(one).isBetween(1_000L, 1_200L);
    server.put(new PutArgs("b", LONG_STRING, 0));
    assertThat(ObjectSize.ofReachable(server) - before).isLessThan(one + 200);
    server.put(new PutArgs("a", "", 1));
    server.put(new PutArgs("b", "", 1));
    assertThat(ObjectSize.ofReachable(server) - before).isLessThan(300);
  }

  @Test
  void countsTheContentsOfCollections() {
    Map<String, Object> map = new HashMap<>();
    long empty = ObjectSize.ofReachable(map);
    map.put("list", new ArrayList<>(List.of(new AtomicReference<>(new String[] {LONG_STRING}))));
    assertThat(ObjectSize.ofReachable(map) - empty).isBetween(1_000L, 1_300L);
    map.put("bytes", new byte[5_000]);
    assertThat(ObjectSize.ofReachable(map) - empty).isBetween(6_000L, 6_400L);
  }

  @Test
  void terminatesOnACycle() {
    List<Object> list = new ArrayList<>();
    list.add(new Object[] {list});
    assertThat(ObjectSize.ofReachable(list)).isPositive();
  }

  @Test
  void ignoresObjectsSharedWithTheKit() {
    long alone = ObjectSize.ofReachable(new Object[1]);
    Object[] withThread = {Thread.currentThread()};
    assertThat(ObjectSize.ofReachable(withThread)).isEqualTo(alone);
  }
}
