package labkit.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of a replica's state file. Numbers are big-endian, and have 32 bits unless marked.
 *
 * <pre>
 * file    = "RAFTLAB\n"  format  record(base)  record(change)...
 * record  = length  crc(position in the file, length)  crc(payload)  payload
 * base    = replica  servers  cluster:128  incarnation:64  writes:64  snapshotLength  snapshot  raftState
 * change  = keptLength  bytes       the Raft state is cut to keptLength, then extended
 * </pre>
 *
 * <p>Each record is synced before the next one is written, so a crash can tear only the last. The
 * length has a checksum of its own, or a damaged length would make the rest of the file look like
 * one torn record.
 *
 * <p>Format 1 lacks the cluster, the incarnation and the number of writes.
 */
final class StateFormat {

  static final int NUMBER = 2;

  private static final UUID NO_CLUSTER = new UUID(0, 0);

  private static final byte[] MAGIC = "RAFTLAB\n".getBytes(US_ASCII);
  private static final int PREFIX_BYTES = MAGIC.length + Integer.BYTES;
  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  /**
   * The replica that wrote a file.
   *
   * @param incarnation chosen at random each time the replica starts. For format 1, it is derived
   *     from the file's contents.
   */
  record Owner(UUID cluster, int replica, int servers, long incarnation) {

    boolean hasClusterId() {
      return !cluster.equals(NO_CLUSTER);
    }

    boolean mayBelongTo(UUID id, int size) {
      return servers == size && (!hasClusterId() || cluster.equals(id));
    }
  }

  /**
   * A decoded file.
   *
   * @param writes how many records the replica has written, including those in earlier files
   * @param unreadableBytes the length of what follows the last intact record
   */
  record Contents(
      Owner owner, long writes, byte[] raftState, byte[] snapshot, int unreadableBytes) {}

  /** The file cannot be decoded. The message completes a sentence that starts with its name. */
  static class UnreadableException extends Exception {
    UnreadableException(String message) {
      super(message);
    }

    ServeException toRefusal(Path file, String adviceIfDamaged) {
      return new ServeException(file + " " + getMessage() + "; " + adviceIfDamaged);
    }
  }

  private static final class NewerFormatException extends UnreadableException {
    NewerFormatException(int format, int newest) {
      super(
          "has format "
              + format
              + ", but this version of the kit reads only up to format "
              + newest);
    }

    @Override
    ServeException toRefusal(Path file, String adviceIfDamaged) {
      return super.toRefusal(file, "use a newer version of the kit, or choose another DATA");
    }
  }

  private StateFormat() {}

  /** A whole file without changes. */
  static byte[] base(Owner owner, long writes, byte[] raftState, byte[] snapshot) {
    int length = 3 * Integer.BYTES + 4 * Long.BYTES + snapshot.length + raftState.length;
    ByteBuffer file = ByteBuffer.allocate(PREFIX_BYTES + HEADER_BYTES + length);
    file.put(MAGIC).putInt(NUMBER).position(PREFIX_BYTES + HEADER_BYTES);
    file.putInt(owner.replica()).putInt(owner.servers());
    file.putLong(owner.cluster().getMostSignificantBits());
    file.putLong(owner.cluster().getLeastSignificantBits());
    file.putLong(owner.incarnation()).putLong(writes);
    file.putInt(snapshot.length).put(snapshot).put(raftState);
    return withHeader(file.array(), PREFIX_BYTES, PREFIX_BYTES);
  }

  /** The record to append to a file that is {@code position} bytes long. */
  static byte[] change(int position, int keptLength, byte[] bytes) {
    ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + Integer.BYTES + bytes.length);
    record.position(HEADER_BYTES).putInt(keptLength).put(bytes);
    return withHeader(record.array(), 0, position);
  }

  /** Fills in the header of the record that runs from {@code start} to the end of the array. */
  private static byte[] withHeader(byte[] bytes, int start, int positionInFile) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int length = buffer.capacity() - start - HEADER_BYTES;
    int payloadCrc = crc(buffer.slice(start + HEADER_BYTES, length));
    buffer.position(start).putInt(length).putInt(crc(positionInFile, length)).putInt(payloadCrc);
    return bytes;
  }

  static Contents decode(byte[] bytes) throws UnreadableException {
    int format = readFormat(bytes, MAGIC, NUMBER);
    ByteBuffer file = ByteBuffer.wrap(bytes);
    int position = PREFIX_BYTES;
    try {
      // The base is renamed into place once it is complete, so it is never torn.
      ByteBuffer base = payloadAt(file, position);
      if (base == null) {
        throw damagedAt(position);
      }
      int replica = base.getInt();
      int servers = base.getInt();
      Owner owner =
          format == 1
              ? new Owner(
                  NO_CLUSTER,
                  replica,
                  servers,
                  UUID.nameUUIDFromBytes(bytes).getLeastSignificantBits())
              : new Owner(
                  new UUID(base.getLong(), base.getLong()), replica, servers, base.getLong());
      long writes = format == 1 ? 1 : base.getLong();
      byte[] snapshot = take(base, base.getInt());
      RaftStateBuffer raftState = new RaftStateBuffer(take(base, base.remaining()));
      position += HEADER_BYTES + base.capacity();
      for (ByteBuffer change; (change = payloadAt(file, position)) != null; ) {
        raftState.replaceFrom(change.getInt(), take(change, change.remaining()));
        position += HEADER_BYTES + change.capacity();
        writes++;
      }
      if (!isLastRecord(file, position)) {
        throw damagedAt(position);
      }
      return new Contents(owner, writes, raftState.copyFrom(0), snapshot, bytes.length - position);
    } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
      throw damagedAt(position);
    }
  }

  /** Returns the format number that follows a file's magic bytes. */
  static int readFormat(byte[] file, byte[] magic, int newest) throws UnreadableException {
    boolean hasPrefix =
        file.length >= magic.length + Integer.BYTES
            && Arrays.equals(Arrays.copyOf(file, magic.length), magic);
    int format = hasPrefix ? ByteBuffer.wrap(file).getInt(magic.length) : 0;
    if (format < 1) {
      throw new UnreadableException("is damaged, or was not created by the service");
    }
    if (format > newest) {
      throw new NewerFormatException(format, newest);
    }
    return format;
  }

  static UnreadableException damagedAt(int position) {
    return new UnreadableException("is damaged in the record at byte " + position);
  }

  /** The payload of the record at this position; null unless the record is complete and intact. */
  private static @Nullable ByteBuffer payloadAt(ByteBuffer file, int position) {
    if (!hasHeaderAt(file, position) || recordEnd(file, position) > file.capacity()) {
      return null;
    }
    ByteBuffer payload = file.slice(position + HEADER_BYTES, file.getInt(position));
    return crc(payload.duplicate()) == file.getInt(position + 2 * Integer.BYTES) ? payload : null;
  }

  /** Whether nothing was written after the invalid record at this position. */
  private static boolean isLastRecord(ByteBuffer file, int position) {
    if (hasHeaderAt(file, position)) {
      return recordEnd(file, position) >= file.capacity();
    }
    for (int later = position + 1; later < file.capacity(); later++) {
      if (hasHeaderAt(file, later)) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasHeaderAt(ByteBuffer file, int position) {
    return file.capacity() - position >= HEADER_BYTES
        && file.getInt(position) > 0
        && file.getInt(position + Integer.BYTES) == crc(position, file.getInt(position));
  }

  private static long recordEnd(ByteBuffer file, int position) {
    return (long) position + HEADER_BYTES + file.getInt(position);
  }

  private static byte[] take(ByteBuffer from, int length) {
    ByteBuffer slice = from.slice(from.position(), length); // checks the length before allocating
    byte[] bytes = new byte[slice.remaining()];
    from.get(bytes);
    return bytes;
  }

  private static int crc(int position, int length) {
    return crc(ByteBuffer.allocate(2 * Integer.BYTES).putInt(position).putInt(length).flip());
  }

  static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
