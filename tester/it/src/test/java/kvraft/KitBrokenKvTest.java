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
import labrpc.ClientEnd;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.Persister;
import raft.RaftPeer;

/** The tests of Lab 4B and 4C must fail on wrong solutions, and say what is wrong. */
@SuppressWarnings("NullAway") // wrong answers are null, too
@Tag("simulated")
@Tag("golden")
class KitBrokenKvTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-kv");

  /** As after a lost reply, had the version not been checked. */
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
    Outcome.prepare(KitBrokenKvTest.class);
  }

  @Test
  void catchesAServerThatExecutesAPutTwice() {
    checkServer(PUTS_TWICE, KvRaftTest::TestBasic4B)
        .hasMessageStartingWith("history is not linearizable: ")
        .hasMessageContaining("twice")
        .hasMessageMatching("(?s).*: Reliable: Wrong number of puts: version \\d+, OK \\d+\n.*");
  }

  @Test
  void catchesAServerThatAnswersAGetFromItsMemory() {
    checkServer(KitBrokenKvTest::remembersGets, KvRaftTest::TestConcurrent4B)
        .hasMessageStartingWith("history is not linearizable");
  }

  @Test
  void catchesAServerThatAnswersAGetInAMinority() {
    Map<String, GetReply> lastPuts = new ConcurrentHashMap<>(); // of all servers
    UnaryOperator<KvService> notes =
        withPuts((server, args) -> {
          PutReply reply = server.put(args);
          if (reply.err() == Err.OK) {
            lastPuts.put(args.key(), new GetReply(args.value(), args.version() + 1, Err.OK));
          }
          return reply;
        });
    UnaryOperator<KvService> asksNobody =
        withGets((server, args) -> {
          GetReply known = lastPuts.get(args.key());
          return known == null ? server.get(args) : known;
        });
    checkServer(server -> asksNobody.apply(notes.apply(server)), KvRaftTest::TestOnePartition4B)
        .hasMessageMatching("(?s).*Get in minority completed: .*client 3.*\"1.\", version.*");
  }

  @Test
  void catchesAServerThatMixesUpValues() {
    checkServer(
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
  void aBlankTooMuchIsSeen() {
    checkServer(
            withGets((server, args) -> {
              GetReply reply = server.get(args);
              return new GetReply(reply.value() + " ", reply.version(), reply.err());
            }),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageMatching("(?s).*Get\\(\"x\"\\)[^\n]*\"0\"[^\n]*\"0 \", version 1.*");
  }

  @Test
  void catchesAServerThatExecutesAPutTwiceBetweenCrashesOnAReliableNetwork() {
    checkServer(PUTS_TWICE, KvRaftTest::TestPersistOneClient4B)
        .hasMessageMatching(
            "(?s).*Reliable: Wrong number of puts: version \\d+, OK \\d+, ErrMaybe \\d+\n.*");
  }

  @Test
  void catchesAServerThatTakesNoSnapshots() {
    KvService.Factory never = (peers, me, disk, _) -> new KvServer(peers, me, disk, -1);
    check(never, Clerk::new, KvRaftTest::TestSnapshotSize4C)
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
  void catchesAServerThatTakesSnapshotsUnasked() {
    KvService.Factory always = (peers, me, disk, _) -> new KvServer(peers, me, disk, 1000);
    check(always, Clerk::new, KvRaftTest::TestBasic4B).hasMessageStartingWith("snapshot too large");
  }

  @Test
  void catchesAClerkThatGivesUp() {
    check(KvServer::new, GivesUp::new, KvRaftTest::TestBasic4B)
        .hasMessageMatching("Wrong error ErrWrongLeader\\b.* (Get|Put)\\(\"k\".*\\) of client 0");
  }

  @Test
  void catchesAClerkThatAnswersNull() {
    check(KvServer::new, servers -> new Answers(servers, null, Err.OK), KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get reply"));
    GetReply noErr = new GetReply("", 1, null);
    check(KvServer::new, servers -> new Answers(servers, noErr, Err.OK), KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get error"));
    GetReply noValue = new GetReply(null, 1, Err.OK);
    check(KvServer::new, servers -> new Answers(servers, noValue, Err.OK), KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Get value"));
    check(KvServer::new, servers -> new Answers(servers, noValue, null), KvRaftTest::TestBasic4B)
        .satisfies(GOLDEN.entry("null Put result"));
  }

  @Test
  void catchesAClerkWhoseLeaderIsNoServer() {
    GetReply reply = new GetReply("13", 1, Err.OK);
    check(
            KvServer::new,
            servers -> new Answers(servers, reply, Err.OK),
            KvRaftTest::TestOnePartition4B)
        .hasMessageContaining("17")
        .satisfies(GOLDEN.entry("leader out of range"));
  }

  @Test
  void catchesAServerThatHasNoKeyAtVersion0() {
    check(
            KvServer::new,
            servers -> new Answers(servers, null, Err.ErrNoKey),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageContainingAll(
            "Wrong error ErrNoKey", "Put(\"x\", \"0\", version 0) of client 0");
  }

  @Test
  void catchesAServerThatLosesAKeyByTheHistory() {
    checkServer(
            withPuts((server, args) -> {
              PutReply reply = server.put(args);
              boolean isLost = args.version() == 2 && reply.err() == Err.OK;
              return isLost ? new PutReply(Err.ErrNoKey) : reply;
            }),
            KvRaftTest::TestSnapshotSize4C)
        .hasMessageStartingWith("history is not linearizable");
  }

  @Test
  void catchesAClerkThatTellsErrVersionWhereItCannotKnow() {
    check(KvServer::new, NeverInDoubt::new, KvRaftTest::TestUnreliable4B)
        .hasMessageContaining("Unreliable: Wrong number of puts");
  }

  // ---- how a test is run on a wrong solution

  @FunctionalInterface
  private interface LabTestMethod {
    void run(KvRaftTest test) throws Exception;
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> checkServer(
      UnaryOperator<KvService> broken, LabTestMethod method) {
    KvService.Factory servers =
        (peers, me, disk, max) -> broken.apply(new KvServer(peers, me, disk, max));
    return check(servers, Clerk::new, method);
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> check(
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

  // ---- wrong servers

  private static UnaryOperator<KvService> withGets(BiFunction<KvService, GetArgs, GetReply> gets) {
    return server -> new Wrapped(server, gets, KvService::put);
  }

  private static UnaryOperator<KvService> withPuts(BiFunction<KvService, PutArgs, PutReply> puts) {
    return server -> new Wrapped(server, KvService::get, puts);
  }

  /** A server that answers some requests in another way. */
  private record Wrapped(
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

  /** Sends only every second Get of a key through the log. */
  private static KvService remembersGets(KvService server) {
    Map<String, GetReply> remembered = new ConcurrentHashMap<>();
    return new Wrapped(
        server,
        (_, args) -> {
          GetReply old = remembered.remove(args.key());
          if (old != null) {
            return old;
          }
          GetReply reply = server.get(args);
          if (reply.err() == Err.OK) {
            remembered.put(args.key(), reply);
          }
          return reply;
        },
        // Others may ask it, too, after a Put; so it has something to remember.
        (_, args) -> {
          PutReply reply = server.put(args);
          if (reply.err() == Err.OK) {
            remembered.put(args.key(), new GetReply(args.value(), args.version() + 1, Err.OK));
          }
          return reply;
        });
  }

  // ---- wrong clerks

  /** Answers always the same. */
  private record Answers(List<ClientEnd> servers, GetReply reply, Err err) implements KvClerk {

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

  /** Tells its caller to ask somebody else. */
  private static final class GivesUp implements KvClerk {

    private final ClientEnd server;

    GivesUp(List<ClientEnd> servers) {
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
      // Before there is a leader, nobody is the right one.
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

  /** Takes the answer to a second send for the answer to the first. */
  private static final class NeverInDoubt implements KvClerk {

    private final KvClerk clerk;

    NeverInDoubt(List<ClientEnd> servers) {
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
