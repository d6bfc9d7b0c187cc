package labkit.processes;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One message between the test's process and a node (a server's or clerk's process). On the wire:
 * the length of what follows (4 bytes), the kind (1 byte), the call ID (4 bytes), and each part
 * after its length (4 bytes; -1 if the part is null). Numbers are big-endian.
 *
 * @param callId identifies a call and its answer; 0 for a call without an answer
 */
public record Frame(Kind kind, int callId, List<byte @Nullable []> parts) {

  /** Determines what a frame's parts mean. */
  public enum Kind {
    /** An object ID, a method signature and the arguments. */
    CALL,
    /** The method's result. */
    ANSWER,
    /** The method's exception. */
    THREW,

    /** Like THREW, for the IllegalArgumentException with which the network rejects an RPC. */
    INVALID_RPC
  }

  public static final int MAX_BYTES = 16 << 20;
  private static final int HEADER_BYTES = 5; // the kind and the call ID
  private static final int BUFFER_BYTES = 1 << 16;

  /** Throws IllegalArgumentException if the frame exceeds {@link #MAX_BYTES}. */
  public byte[] toBytes() {
    long length = HEADER_BYTES;
    for (byte[] part : parts) {
      length += 4 + (part == null ? 0 : part.length);
    }
    if (length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "cannot send %,d bytes to another process; the limit is %,d"
              .formatted(length, MAX_BYTES));
    }
    ByteBuffer out = ByteBuffer.allocate(4 + (int) length);
    out.putInt((int) length).put((byte) kind.ordinal()).putInt(callId);
    for (byte[] part : parts) {
      if (part == null) {
        out.putInt(-1);
      } else {
        out.putInt(part.length).put(part);
      }
    }
    return out.array();
  }

  /**
   * Reads frames until the stream ends. A frame that was cut off by a kill is treated as unsent.
   * Memory is allocated only for bytes that have arrived, one frame at a time.
   *
   * @throws BadFrameException if a frame is malformed
   */
  public static void readAll(InputStream stream, Consumer<Frame> receiver) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(stream, BUFFER_BYTES));
    try {
      while (true) {
        int length = in.readInt();
        if (length < HEADER_BYTES || length > MAX_BYTES) {
          throw new BadFrameException("a frame with the invalid length " + length);
        }
        byte[] rest = in.readNBytes(length);
        if (rest.length < length) {
          return;
        }
        receiver.accept(parse(ByteBuffer.wrap(rest)));
      }
    } catch (EOFException _) {
      // The other end has exited.
    }
  }

  private static Frame parse(ByteBuffer in) {
    int kind = in.get();
    if (kind < 0 || kind >= Kind.values().length) {
      throw new BadFrameException("a frame of an unknown kind: " + kind);
    }
    int callId = in.getInt();
    List<byte @Nullable []> parts = new ArrayList<>();
    while (in.remaining() >= 4) {
      int length = in.getInt();
      if (length < -1 || length > in.remaining()) {
        throw new BadFrameException(
            "a frame part that declares %d bytes, but has %d".formatted(length, in.remaining()));
      }
      byte[] part = length < 0 ? null : new byte[length];
      if (part != null) {
        in.get(part);
      }
      parts.add(part);
    }
    if (in.hasRemaining()) {
      throw new BadFrameException("a frame with " + in.remaining() + " extra bytes");
    }
    return new Frame(Kind.values()[kind], callId, parts);
  }
}
