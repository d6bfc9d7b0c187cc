package bench;

import codec.Codec;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kvraft.rpc.PutArgs;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Encodes and decodes an AppendEntries with ten Puts, like one that the reference sends. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class CodecBenchmark {

  /** A copy of the reference's message type, which is private to package raft. */
  public record AppendEntries(
      int term,
      int leaderId,
      int prevLogIndex,
      int prevLogTerm,
      List<Entry> entries,
      int leaderCommit) {}

  /** A log entry. */
  public record Entry(int term, Object command) {}

  /** An operation, wrapped with an id as the RSM does. */
  public record Wrapped(long id, Object command) {}

  private final AppendEntries message;
  private final byte[] encoded;

  public CodecBenchmark() {
    Codec.register(Wrapped.class, PutArgs.class);
    List<Entry> entries =
        IntStream.range(0, 10)
            .mapToObj(i -> new PutArgs("k" + i, "value-" + i, i))
            .map(put -> new Entry(7, new Wrapped(0x123456789abcdefL * put.version(), put)))
            .toList();
    message = new AppendEntries(7, 2, 1234, 7, entries, 1233);
    encoded = Codec.encode(message);
  }

  @Benchmark
  public byte[] encode() {
    return Codec.encode(message);
  }

  @Benchmark
  public AppendEntries decode() {
    return Codec.decode(encoded, AppendEntries.class);
  }
}
