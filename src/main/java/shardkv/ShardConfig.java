package shardkv;

import static java.nio.charset.StandardCharsets.UTF_8;

import codec.Codec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable assignment of shards to groups. Methods that change it return a new configuration.
 *
 * <p>A group that has left may join again. Its number may also be reused for different servers, and
 * its servers for a different group.
 *
 * @param num the configuration number; the first configuration in use is number 1
 * @param shards the group that serves each shard, or {@link #NOBODY} if none does
 * @param groups the names of each group's servers, for use with {@link labrpc.Servers#named}
 */
public record ShardConfig(int num, List<Integer> shards, SortedMap<Integer, List<String>> groups) {

  /** The number of shards. */
  public static final int SHARDS = 12;

  /** The group number of an unassigned shard. */
  public static final int NOBODY = 0;

  /** Configuration 0, which has no groups and precedes the first real configuration. */
  public static final ShardConfig EMPTY =
      new ShardConfig(0, Collections.nCopies(SHARDS, NOBODY), new TreeMap<>());

  private static final int FNV_OFFSET = 0x811c9dc5;
  private static final int FNV_PRIME = 0x01000193;

  public ShardConfig {
    shards = List.copyOf(shards);
    SortedMap<Integer, List<String>> copies = new TreeMap<>();
    groups.forEach((group, servers) -> copies.put(group, List.copyOf(servers)));
    groups = Collections.unmodifiableSortedMap(copies);
  }

  /** The shard that a key belongs to: the key's FNV-1a hash, modulo the number of shards. */
  public static int shardOf(String key) {
    int hash = FNV_OFFSET;
    for (byte b : key.getBytes(UTF_8)) {
      hash = (hash ^ (b & 0xff)) * FNV_PRIME;
    }
    return Integer.remainderUnsigned(hash, SHARDS);
  }

  /** The group that serves a shard. */
  public int groupOf(int shard) {
    return shards.get(shard);
  }

  /** The names of a group's servers; empty if there is no such group. */
  public List<String> serversOf(int group) {
    return groups.getOrDefault(group, List.of());
  }

  /** Whether a group serves at least one shard. */
  public boolean isMember(int group) {
    return shards.contains(group);
  }

  /**
   * Returns the next configuration, in which a new group has joined and serves its share of the
   * shards.
   *
   * @throws IllegalArgumentException if the group or one of its servers is already in the
   *     configuration
   */
  public ShardConfig join(int group, List<String> servers) {
    if (groups.containsKey(group)) {
      throw new IllegalArgumentException("group %d has already joined".formatted(group));
    }
    groups.forEach((other, its) -> {
      if (!Collections.disjoint(its, servers)) {
        throw new IllegalArgumentException(
            "groups %d and %d would share a server".formatted(other, group));
      }
    });
    SortedMap<Integer, List<String>> more = new TreeMap<>(groups);
    more.put(group, servers);
    return balanced(more);
  }

  /**
   * Returns the next configuration, in which a group has left and the other groups serve its
   * shards.
   *
   * @throws IllegalArgumentException if there is no such group
   */
  public ShardConfig leave(int group) {
    if (!groups.containsKey(group)) {
      throw new IllegalArgumentException("there is no group " + group);
    }
    SortedMap<Integer, List<String>> fewer = new TreeMap<>(groups);
    fewer.remove(group);
    return balanced(fewer);
  }

  /** Moves as few shards as possible so that the groups' shard counts differ by at most one. */
  private ShardConfig balanced(SortedMap<Integer, List<String>> members) {
    if (members.isEmpty()) {
      return new ShardConfig(num + 1, EMPTY.shards, members);
    }
    List<Integer> next = new ArrayList<>(shards);
    Map<Integer, Integer> counts = new TreeMap<>();
    members.keySet().forEach(group -> counts.put(group, Collections.frequency(next, group)));
    for (int shard = 0; shard < SHARDS; shard++) {
      if (!members.containsKey(next.get(shard))) {
        give(shard, withFewest(counts), next, counts);
      }
    }
    while (Collections.max(counts.values()) >= Collections.min(counts.values()) + 2) {
      give(next.indexOf(withMost(counts)), withFewest(counts), next, counts);
    }
    return new ShardConfig(num + 1, next, members);
  }

  private static void give(
      int shard, int group, List<Integer> shards, Map<Integer, Integer> counts) {
    counts.computeIfPresent(shards.get(shard), (_, count) -> count - 1);
    counts.merge(group, 1, Integer::sum);
    shards.set(shard, group);
  }

  /** Ties go to the group with the lowest number. */
  private static int withFewest(Map<Integer, Integer> counts) {
    return Collections.min(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private static int withMost(Map<Integer, Integer> counts) {
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  /** Serializes this configuration as a string that can be kept in the store. */
  public String toText() {
    return new String(Codec.encode(this), UTF_8);
  }

  /** Parses a string produced by {@link #toText}. */
  public static ShardConfig ofText(String text) {
    return Codec.decode(text.getBytes(UTF_8), ShardConfig.class);
  }
}
