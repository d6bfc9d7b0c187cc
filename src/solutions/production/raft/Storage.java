package raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import codec.Codec;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link Core}'s durable state on disk, as lines of JSON: a header, then batches of
 * entries. New entries are appended. Any other change is rare, and rewrites everything atomically.
 */
final class Storage {

  record Header(int currentTerm, int votedFor, Log.Base base) {}

  record Batch(int after, List<Log.Entry> log) {}

  private final Persister disk;
  private @Nullable Header savedHeader;

  Storage(Persister disk) {
    this.disk = disk;
  }

  /** Rebuilds a server from its disk. {@code initial} applies only if the disk is empty. */
  Core recover(int me, Configuration initial, RandomGenerator random) {
    List<byte[]> lines =
        new String(disk.readRaftState(), UTF_8).lines().map(line -> line.getBytes(UTF_8)).toList();
    Header header = new Header(0, Core.NOBODY, new Log.Base(0, 0, initial));
    if (!lines.isEmpty()) {
      header = Codec.decode(lines.getFirst(), Header.class);
    }
    savedHeader = header;
    Log log = new Log(header.base, disk.readSnapshot());
    lines.stream()
        .skip(1)
        .map(line -> Codec.decode(line, Batch.class))
        .forEach(batch -> log.merge(batch.after, batch.log));
    log.takeFirstUnsaved();
    return new Core(me, header.currentTerm, header.votedFor, log, random);
  }

  /** Persists what has changed. Entries need a term above 0, so the header is written first. */
  void save(Core core) {
    Log log = core.log;
    Header header = new Header(core.currentTerm, core.votedFor, log.base());
    int lastSaved = log.takeFirstUnsaved() - 1;
    if (!header.equals(savedHeader)) {
      String text = toLine(header) + batchAfter(header.base.index(), log);
      disk.save(text.getBytes(UTF_8), log.snapshot());
      savedHeader = header;
    } else if (lastSaved < log.lastIndex()) {
      disk.append(batchAfter(lastSaved, log).getBytes(UTF_8));
    }
  }

  private static String batchAfter(int index, Log log) {
    return toLine(new Batch(index, log.after(index, Integer.MAX_VALUE)));
  }

  private static String toLine(Record value) {
    return new String(Codec.encode(value), UTF_8) + "\n";
  }
}
