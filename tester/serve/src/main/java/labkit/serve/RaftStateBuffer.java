package labkit.serve;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Objects;

/** A copy of the persisted Raft state, whose end can be replaced cheaply. Not thread-safe. */
final class RaftStateBuffer extends ByteArrayOutputStream {

  RaftStateBuffer(byte[] initial) {
    writeBytes(initial);
  }

  /** Keeps the first {@code keptLength} bytes, and appends the given ones. */
  void replaceFrom(int keptLength, byte[] more) {
    count = Objects.checkIndex(keptLength, count + 1);
    writeBytes(more);
  }

  int commonPrefixLength(byte[] other) {
    int mismatch = Arrays.mismatch(buf, 0, count, other, 0, other.length);
    return mismatch < 0 ? count : mismatch;
  }

  byte[] copyFrom(int start) {
    return Arrays.copyOfRange(buf, start, count);
  }
}
