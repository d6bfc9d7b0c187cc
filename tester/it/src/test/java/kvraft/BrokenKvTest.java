package kvraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labkit.cluster.Cluster.Net;
import labkit.cluster.GoldenMessages;
import labkit.cluster.Outcome;
import labkit.labs.kvraft.KvCluster;
import labrpc.ClientEnd;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.Persister;
import raft.RaftPeer;

/** The tests of Labs 4B and 4C fail on buggy solutions, and say what is wrong. */
@SuppressWarnings("NullAway") // buggy solutions return null
@Tag("simulated")
@Tag("golden")
@Tag("long")
class BrokenKvTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-kv");

  /** Executes each Put twice, as a server that ignored versions would after a lost reply. */
  private static final UnaryOperator<KvService> PUTS_TWICE =
      withPuts((server, args) -> {
        PutReply reply = server.put(args);
        if (reply.err() == Err.OK) {
          server.put(new PutArgs(args.key(), args.value(), args.version() + 1));
        }
        return reply;
      });

  @BeforeAll
  static void prepare() {
    Outcome.prepare(BrokenKvTest.class);
  }

  @Test
  void catchesAServerThatExecutesAPutTwice() {
    assertServerFails(PUTS_TWICE, KvRaftTest::TestBasic4B)
        .hasMessageStartingWith("history is not linearizable: ")
        .hasMessageContaining("twice")
        .hasMessageMatching("(?s).*: Reliable: Wrong number of puts: version \\d+, OK \\d+\n.*");
  }

  @Test
  void catchesAServerThatServesGetsFromACache() {
    assertServerFails(BrokenKvTest::withGetCache, KvRaftTest::TestConcurrent4B)
        .hasMessageStartingWith("history is not linearizable");
  }

  @Test
  void catchesAServerThatAnswersAGetInAMinority() {
    Map<String, GetReply> lastPuts = new ConcurrentHashMap<>(); // shared by all servers
    UnaryOperator<KvService> recordsPuts =
        withPuts((server, args) -> {
          PutReply reply = server.put(args);
          if (reply.err() == Err.OK) {
            lastPuts.put(args.key(), new GetReply(args.value(), args.version() + 1, Err.OK));
          }
          return reply;
        });
    UnaryOperator<KvService> readsLocally =
        withGets((server, args) -> {
          GetReply known = lastPuts.get(args.key());
          return known == null ? server.get(args) : known;
        });
    assertServerFails(
            server -> readsLocally.apply(recordsPuts.apply(server)), KvRaftTest::TestOnePartition4B)
        .hasMessageMatching("(?s).*Get in minority completed: .*client 3.*\"1.\", version.*");
  }

  @Test
  void catchesAServerThatMixesUpValues() {
    assertServerFails(
            withGets((server, args) -> {
              GetReply reply = server.get(args);
              return reply.err() == Err.OK
                  ? new GetReply("{\"id\":99,\"v\":99}", reply.version(), Err.OK)
                  : reply;
            }),
            KvRaftTest::TestBasic4B)
        .hasMessageStartingWith("history is not linearizable: ")
        .hasMessageContaining(": Wrong value");
  }

  @Test
  void showsATrailingSpaceInAValue() {
    assertServerFails(
            withGets((server, args) -> {
              GetReply reply = server.get(args);
              return new GetReply(reply.value() + " ", reply.version(), reply.err());
            }),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageMatching("(?s).*Get\\(\"x\"\\)[^\n]*\"0\"[^\n]*\"0 \", version 1.*");
  }

  @Test
  void catchesAServerThatExecutesAPutTwiceBetweenCrashesOnAReliableNetwork() {
    assertServerFails(PUTS_TWICE, KvRaftTest::TestPersistOneClient4B)
        .hasMessageMatching(
            "(?s).*Reliable: Wrong number of puts: version \\d+, OK \\d+, ErrMaybe \\d+\n.*");
  }

  @Test
  void catchesAServerThatTakesNoSnapshots() {
    KvService.Factory never = (peers, me, disk, _) -> new KvServer(peers, me, disk, -1);
    assertFails(never, Clerk::new, KvRaftTest::TestSnapshotSize4C)
        .hasMessageMatching(
            "(?s)logs were not trimmed \\(\\d+ > 8 \\* 1000\\)\n" + "S0 .*no snapshot.*");
  }

  @Test
  void catchesAServerThatTrimsItsLogLate() {
    KvService.Factory late =
        (peers, me, disk, _) -> {
          KvService server = new KvServer(peers, me, disk, -1);
          disk.save(new byte[9000], new byte[1]);
          Thread.ofVirtual().start(() -> trimSoon(disk));
          return server;
        };
    Outcome outcome =
        Outcome.of(() -> new KvCluster(late, Clerk::new, 1, Net.RELIABLE, 1000).checkLogsTrimmed());
    assertThat(outcome.message()).startsWith("logs were not trimmed (9000 > 8 * 1000)\n");
    GOLDEN.assertMatches("log too long", outcome.message());
  }

  private static void trimSoon(Persister disk) {
    LockSupport.parkNanos(100_000_000);
    disk.save(new byte[1], new byte[1]);
  }

  @Test
  void catchesAServerThatSnapshotsWithoutALimit() {
    KvService.Factory always = (peers, me, disk, _) -> new KvServer(peers, me, disk, 1000);
    assertFails(always, Clerk::new, KvRaftTest::TestBasic4B)
        .hasMessageStartingWith("snapshot too large");
  }

  @Test
  void catchesAClerkThatGivesUp() {
    assertFails(KvServer::new, NonRetryingClerk::new, KvRaftTest::TestBasic4B)
        .hasMessageMatching("Wrong error ErrWrongLeader\\b.* (Get|Put)\\(\"k\".*\\) to client 0");
  }

  @Test
  void catchesAClerkThatReturnsNull() {
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, null, Err.OK),
            KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get reply"));
    GetReply noErr = new GetReply("", 1, null);
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, noErr, Err.OK),
            KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get error"));
    GetReply noValue = new GetReply(null, 1, Err.OK);
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, noValue, Err.OK),
            KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get value"));
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, noValue, null),
            KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Put result"));
  }

  @Test
  void catchesAClerkWhoseLeaderIsOutOfRange() {
    GetReply reply = new GetReply("13", 1, Err.OK);
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, reply, Err.OK),
            KvRaftTest::TestOnePartition4B)
        .hasMessageContaining("17")
        .satisfies(GOLDEN.entry("leader out of range"));
  }

  @Test
  void catchesErrNoKeyForAPutAtVersion0() {
    assertFails(
            KvServer::new,
            servers -> new ConstantClerk(servers, null, Err.ErrNoKey),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageContainingAll(
            "Wrong error ErrNoKey", "Put(\"x\", \"0\", version 0) to client 0");
  }

  @Test
  void catchesALostKeyInTheHistory() {
    assertServerFails(
            withPuts((server, args) -> {
              PutReply reply = server.put(args);
              boolean isLost = args.version() == 2 && reply.err() == Err.OK;
              return isLost ? new PutReply(Err.ErrNoKey) : reply;
            }),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageStartingWith("history is not linearizable");
  }

  @Test
  void catchesAClerkThatReturnsErrVersionAfterARetry() {
    assertFails(KvServer::new, ClerkWithoutErrMaybe::new, KvRaftTest::TestUnreliable4B)
        .hasMessageContaining("Unreliable: Wrong number of puts");
  }

  // ---- Helpers

  @FunctionalInterface
  private interface LabTestMethod {
    void run(KvRaftTest test) throws Exception;
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> assertServerFails(
      UnaryOperator<KvService> broken, LabTestMethod method) {
    KvService.Factory servers =
        (peers, me, disk, max) -> broken.apply(new KvServer(peers, me, disk, max));
    return assertFails(servers, Clerk::new, method);
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> assertFails(
      KvService.Factory servers, KvClerk.Factory clerks, LabTestMethod method) {
    KvRaftTest test =
        new KvRaftTest() {
          @Override
          KvService.Factory server() {
            return servers;
          }

          @Override
          KvClerk.Factory clerk() {
            return clerks;
          }
        };
    return assertThatThrownBy(() -> Outcome.of(() -> method.run(test)).rethrow());
  }

  // ---- Buggy servers

  private static UnaryOperator<KvService> withGets(BiFunction<KvService, GetArgs, GetReply> gets) {
    return server -> new InterceptedServer(server, gets, KvService::put);
  }

  private static UnaryOperator<KvService> withPuts(BiFunction<KvService, PutArgs, PutReply> puts) {
    return server -> new InterceptedServer(server, KvService::get, puts);
  }

  /** A server whose Get and Put handlers are replaced. */
  private record InterceptedServer(
      KvService server,
      BiFunction<KvService, GetArgs, GetReply> gets,
      BiFunction<KvService, PutArgs, PutReply> puts)
      implements KvService {

    @Override
    public GetReply get(GetArgs args) {
      return gets.apply(server, args);
    }

    @Override
    public PutReply put(PutArgs args) {
      return puts.apply(server, args);
    }

    @Override
    public RaftPeer raft() {
      return server.raft();
    }

    @Override
    public void kill() {
      server.kill();
    }
  }

  /** Serves every second Get of a key from a cache instead of the log. */
  private static KvService withGetCache(KvService server) {
    Map<String, GetReply> cache = new ConcurrentHashMap<>();
    return new InterceptedServer(
        server,
        (_, args) -> {
          GetReply old = cache.remove(args.key());
          if (old != null) {
            return old;
          }
          GetReply reply = server.get(args);
          if (reply.err() == Err.OK) {
            cache.put(args.key(), reply);
          }
          return reply;
        },
        // Puts fill the cache too, so that another client can read a stale value.
        (_, args) -> {
          PutReply reply = server.put(args);
          if (reply.err() == Err.OK) {
            cache.put(args.key(), new GetReply(args.value(), args.version() + 1, Err.OK));
          }
          return reply;
        });
  }

  // ---- Buggy clerks

  /** Always returns the same results. */
  private record ConstantClerk(List<ClientEnd> servers, GetReply reply, Err err)
      implements KvClerk {

    @Override
    public GetReply get(String key) {
      return reply;
    }

    @Override
    public Err put(String key, String value, long version) {
      return err;
    }

    @Override
    public int leader() {
      return 17;
    }
  }

  /** Tries only one server, and passes ErrWrongLeader on to its caller. */
  private static final class NonRetryingClerk implements KvClerk {

    private final ClientEnd server;

    NonRetryingClerk(List<ClientEnd> servers) {
      server = servers.getLast();
    }

    @Override
    public GetReply get(String key) {
      return server
          .call("KvServer.get", new GetArgs(key), GetReply.class)
          .orElse(new GetReply("", 0, Err.ErrWrongLeader));
    }

    @Override
    public Err put(String key, String value, long version) {
      // Until a leader is elected, every server returns ErrWrongLeader.
      return server
          .call("KvServer.put", new PutArgs(key, value, version), PutReply.class)
          .map(PutReply::err)
          .orElse(Err.ErrWrongLeader);
    }

    @Override
    public int leader() {
      return 0;
    }
  }

  /** Returns ErrVersion after a retry, although the first attempt may have succeeded. */
  private static final class ClerkWithoutErrMaybe implements KvClerk {

    private final KvClerk clerk;

    ClerkWithoutErrMaybe(List<ClientEnd> servers) {
      clerk = new Clerk(servers);
    }

    @Override
    public GetReply get(String key) {
      return clerk.get(key);
    }

    @Override
    public Err put(String key, String value, long version) {
      Err err = clerk.put(key, value, version);
      return err == Err.ErrMaybe ? Err.ErrVersion : err;
    }

    @Override
    public int leader() {
      return clerk.leader();
    }
  }
}
