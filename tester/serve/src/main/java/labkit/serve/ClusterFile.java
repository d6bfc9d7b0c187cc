package labkit.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import labkit.serve.StateFormat.Contents;
import labkit.serve.StateFormat.Owner;
import labkit.serve.StateFormat.UnreadableException;

/**
 * The file beside the replicas' folders that identifies their cluster, and records how far each
 * replica has gotten. A folder cannot show by itself that it is new rather than emptied, or current
 * rather than restored from a backup.
 *
 * <pre>
 * file     = "RAFTSET\n"  format  header  progress...     one for each replica
 * header   = id:128  servers  crc
 * progress = writes:64  incarnation:64  nextIncarnation:64  crc
 * </pre>
 *
 * <p>Each replica overwrites its own record in place. The whole file fits in one disk sector, so a
 * power failure does not tear it.
 */
final class ClusterFile implements Closeable {

  private static final int FORMAT = 1;
  private static final byte[] MAGIC = "RAFTSET\n".getBytes(US_ASCII);
  private static final int HEADER_START = MAGIC.length + Integer.BYTES;
  private static final int HEADER_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;
  private static final int PROGRESS_BYTES = 3 * Long.BYTES + Integer.BYTES;

  record Header(UUID id, int servers) {}

  /**
   * What a replica's state file must contain.
   *
   * @param writes a lower bound, because a write is counted only after it has been synced. Writes
   *     in format 1 do not count.
   * @param nextIncarnation differs from {@code incarnation} while a starting replica replaces its
   *     state file, since a crash may leave either file
   */
  record Progress(long writes, long incarnation, long nextIncarnation) {

    static final Progress NEVER_RAN = new Progress(0, 0);

    /** The replica had no readable data when this file was created for an existing cluster. */
    static final Progress UNKNOWN = new Progress(1, 0);

    Progress(long writes, long incarnation) {
      this(writes, incarnation, incarnation);
    }

    static Progress of(Contents contents) {
      Owner owner = contents.owner();
      return new Progress(owner.hasClusterId() ? contents.writes() : 0, owner.incarnation());
    }

    /** Whether the replica must have a state file. */
    boolean hasData() {
      return writes > 0 || incarnation != 0;
    }

    boolean allowsIncarnation(long found) {
      return found == incarnation || found == nextIncarnation || equals(UNKNOWN);
    }
  }

  private final RandomAccessFile file;

  /** Opens the file, or creates an empty one. */
  ClusterFile(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
  }

  /** Waits until no other process holds the lock. Closing the file releases it. */
  void lock() throws IOException {
    // Beyond the contents, because Windows cannot write bytes that another process has locked.
    file.getChannel().lock(positionOf(Layout.MAX_SERVERS), 1, /* shared= */ false);
  }

  /** Empty if the file is new, or if a crash interrupted its creation. */
  Optional<Header> readHeader() throws IOException, UnreadableException {
    byte[] bytes = read(0, positionOf(Layout.MAX_SERVERS));
    if (file.length() <= bytes.length && Arrays.equals(bytes, new byte[bytes.length])) {
      return Optional.empty();
    }
    StateFormat.readFormat(bytes, MAGIC, FORMAT);
    ByteBuffer header = readRecord(HEADER_START, HEADER_BYTES);
    return Optional.of(new Header(new UUID(header.getLong(), header.getLong()), header.getInt()));
  }

  /** If the replica is running in another process, its record may appear damaged. */
  Progress readProgress(int replica) throws IOException, UnreadableException {
    ByteBuffer record = readRecord(positionOf(replica), PROGRESS_BYTES);
    return new Progress(record.getLong(), record.getLong(), record.getLong());
  }

  void initialize(UUID id, List<Progress> replicas) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    ByteBuffer all = ByteBuffer.allocate(positionOf(replicas.size()));
    all.put(MAGIC).putInt(FORMAT).put(withCrc(header.putInt(replicas.size())));
    replicas.forEach(progress -> all.put(encode(progress)));
    file.seek(0);
    file.write(all.array());
  }

  void writeProgress(int replica, Progress progress) throws IOException {
    file.seek(positionOf(replica));
    file.write(ByteBuffer.allocate(PROGRESS_BYTES).put(encode(progress)).array());
  }

  void sync(Storage storage) throws IOException {
    storage.sync(file);
  }

  private static int positionOf(int replica) {
    return HEADER_START + HEADER_BYTES + replica * PROGRESS_BYTES;
  }

  private static ByteBuffer encode(Progress progress) {
    return withCrc(
        ByteBuffer.allocate(PROGRESS_BYTES)
            .putLong(progress.writes())
            .putLong(progress.incarnation())
            .putLong(progress.nextIncarnation()));
  }

  private static ByteBuffer withCrc(ByteBuffer record) {
    return record.putInt(StateFormat.crc(record.slice(0, record.position()))).flip();
  }

  private ByteBuffer readRecord(int position, int length) throws IOException, UnreadableException {
    ByteBuffer record = ByteBuffer.wrap(read(position, length));
    int end = length - Integer.BYTES;
    if (record.getInt(end) != StateFormat.crc(record.slice(0, end))) {
      throw StateFormat.damagedAt(position);
    }
    return record;
  }

  /** Pads the result with zeros if the file ends early. */
  private byte[] read(int position, int length) throws IOException {
    byte[] bytes = new byte[length];
    file.seek(position);
    file.readFully(bytes, 0, Math.clamp(file.length() - position, 0, length));
    return bytes;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
