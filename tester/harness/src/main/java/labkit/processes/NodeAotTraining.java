package labkit.processes;

import codec.json.Json;
import java.lang.reflect.Proxy;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;
import raft.Persister;

/**
 * The training run for the JVM's ahead-of-time (AOT) cache. It runs a {@link Node} with a trivial
 * server and a trivial test in one process, to load the classes that real nodes need.
 */
public final class NodeAotTraining {

  private static final int TRAINING_CALLS = 3_000;

  /** The node looks for a factory method like this one in the test class. */
  ServerFactory servers() {
    return (ends, _, disk) -> Replica.of(new Echo(ends.getFirst(), disk));
  }

  record Word(String text, int number) {}

  /** The trivial server. It persists each word, and sends it to itself in an RPC. */
  record Echo(ClientEnd end, Persister disk) {

    public Word hear(Word word) {
      disk.save(Json.encode(word), new byte[1]);
      return end.call("Echo.echo", word, Word.class).orElseThrow();
    }

    public Word echo(Word word) {
      return word;
    }
  }

  /** Stands in for the test. Its network sends each request back to the node. */
  private static final class TestEnd extends Connection implements Transport {

    private final Node node = proxy(Node.class, 0);
    private volatile @Nullable Service service;

    TestEnd(Pipe toNode) {
      super(NodeSideConnection.writerTo(Channels.newOutputStream(toNode.sink())), TRAINING_CALLS);
      Object ignoreReports =
          Proxy.newProxyInstance(
              Reports.class.getClassLoader(), new Class<?>[] {Reports.class}, (_, _, _) -> null);
      export(Reports.class, ignoreReports);
    }

    void train() throws Exception {
      Node.Program program =
          new Node.Program(
              "S0",
              NodeAotTraining.class.getName(),
              ServerFactory.class.getName(),
              new byte[0], // no serialized factory, so the node calls servers()
              List.of(), // classes to initialize
              Set.of(), // log topics
              false); // whether to report applied commands
      Replica echo =
          proxy(ServerFactory.class, node.load(program))
              .start(List.of(ClientEnd.over(this)), 0, new Persister());
      service = echo.services().getFirst();
      for (int number = 0; number < TRAINING_CALLS; number++) {
        byte[] _ = service.handle("hear", Json.encode(new Word("word", number)));
      }
    }

    @Override
    public byte @Nullable [] exchange(
        String method, String argsType, String replyType, byte[] request) {
      try {
        return Objects.requireNonNull(service).handle("echo", request);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public boolean isClosed() {
      return false;
    }

    @Override
    protected void onBadFrame(BadFrameException error) {
      throw error;
    }
  }

  private NodeAotTraining() {}

  public static void main(String[] arguments) throws Exception {
    Pipe toTest = Pipe.open();
    Pipe toNode = Pipe.open();
    TestEnd test = new TestEnd(toNode);
    startReading(test, toTest);
    NodeSideConnection node = new NodeSideConnection(Channels.newOutputStream(toTest.sink()));
    startReading(node, toNode);
    test.train();
    System.exit(0);
  }

  private static void startReading(Connection end, Pipe pipe) {
    Thread.ofPlatform().daemon().start(() -> end.readAll(Channels.newInputStream(pipe.source())));
  }
}
