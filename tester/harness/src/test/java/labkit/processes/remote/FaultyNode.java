package labkit.processes.remote;

import codec.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.processes.Frame;
import labkit.processes.Frame.Kind;
import labkit.usercode.RemoteThrowable;
import org.jspecify.annotations.Nullable;
import raft.RaftState;
import raft.StartResult;

/** A node that replies to every call immediately, but sometimes with a value of the wrong type. */
final class FaultyNode {

  private static final int PIPE_BYTES = 1 << 16;
  private static final int VALID_IN_TEN = 7;

  private final Random random;
  private final PipedInputStream output = new PipedInputStream(PIPE_BYTES);
  private final PipedOutputStream input = new PipedOutputStream();
  private final PipedOutputStream toTest;
  private final InputStream fromTest;
  private final AtomicInteger answers = new AtomicInteger();

  FaultyNode(Random random) throws IOException {
    this.random = random;
    toTest = new PipedOutputStream(output);
    fromTest = new PipedInputStream(input, PIPE_BYTES);
    Thread.ofPlatform().daemon().name("liar").start(this::answerAll);
  }

  Process process() {
    return new FakeProcess(output, input);
  }

  void end() throws IOException {
    input.close();
  }

  int answers() {
    return answers.get();
  }

  private void answerAll() {
    try (toTest) {
      Frame.readAll(fromTest, this::answer);
    } catch (IOException | UncheckedIOException _) {
      // The test has ended.
    }
  }

  private void answer(Frame call) {
    String called = new String(call.parts().get(1), StandardCharsets.UTF_8);
    byte[] part =
        random.nextInt(10) < VALID_IN_TEN ? validReply(called.split("\\(", 2)[0]) : randomReply();
    Kind kind = random.nextInt(20) == 0 ? Kind.THREW : Kind.ANSWER;
    Frame answer = new Frame(kind, call.callId(), Collections.singletonList(part));
    try {
      toTest.write(answer.toBytes());
      toTest.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    answers.incrementAndGet();
  }

  private byte @Nullable [] validReply(String method) {
    return switch (method) {
      case "load", "make", "exportService" -> number(1);
      case "persistBytes" -> number(random.nextInt());
      case "start" -> Json.encode(new StartResult(random.nextInt(), 1, random.nextBoolean()));
      case "getState" -> Json.encode(new RaftState(random.nextInt(), random.nextBoolean()));
      case "submit" -> text("{\"Done\":{\"value\":\"it\"}}");
      case "handle" -> new byte[random.nextInt(100)];
      case "handlerTypes" -> text("{\"requestVote\":{\"args\":\"Args\",\"reply\":\"Reply\"}}");
      case "whyNoHandler", "describeThreads" -> text("it does not know");
      default -> null;
    };
  }

  private byte @Nullable [] randomReply() {
    return switch (random.nextInt(5)) {
      case 0 -> null;
      case 1 -> number(random.nextInt());
      case 2 -> text("what");
      case 3 -> text("null");
      default -> Json.encode(RemoteThrowable.of(new IllegalStateException("a lie")));
    };
  }

  private static byte[] number(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
