package labkit.processes;

import codec.json.Json;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import labrpc.hooks.RemoteService;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.Persister;
import raft.RaftPeer;
import trace.Probe.DiskMirror;

/**
 * Serializes the arguments and results of calls between processes. Most are byte arrays, ints or
 * strings, which are sent directly; other data is sent as {@link Json}. An object that implements
 * one of the labs' interfaces (a contract) is sent as an ID, for which the other end creates a
 * proxy. The few remaining classes have a {@link Converter}.
 */
final class Values {

  /** Sends objects of one class as data of another. */
  private record Converter<T, D>(Class<D> data, Function<T, D> toData, Function<D, T> toObject) {}

  /** A Persister's contents, and the ID of the object that receives its changes. */
  private record Disk(byte[] raftState, byte[] snapshot, int changes) {}

  /** The object IDs of a server's services, its Raft peer (-1 if none) and its kill(). */
  private record ReplicaIds(SortedMap<String, Integer> services, int raft, int kill) {}

  /** Supplies the type {@code List<ClientEnd>}, which has no class literal. */
  private record ClientEnds(List<ClientEnd> ends) {}

  private interface Kill {
    void kill();
  }

  /** Lab 3's service, which receives what Raft applies. */
  private interface ApplySink {
    void take(ApplyMsg message) throws InterruptedException;
  }

  /** No correct Raft state in any test is this large. */
  private static final int MAX_STATE_BYTES = 256 << 20;

  private final Connection connection;

  /** Keyed by declared type. */
  private final Map<Type, Converter<?, ?>> converters =
      Map.of(
          ClientEnd.class,
          new Converter<>(Transport.class, ClientEnd::transport, ClientEnd::over),
          ClientEnds.class.getRecordComponents()[0].getGenericType(),
          new Converter<>(int[].class, this::exportEnds, this::toEnds),
          Persister.class,
          new Converter<>(Disk.class, this::export, this::toPersister),
          ApplyChannel.class,
          new Converter<>(Integer.class, this::export, this::toChannel),
          Replica.class,
          new Converter<>(ReplicaIds.class, this::export, this::toReplica));

  Values(Connection connection) {
    this.connection = connection;
  }

  @SuppressWarnings("unchecked") // the converter matches the declared type
  byte @Nullable [] toBytes(Type declared, @Nullable Object value) {
    if (value == null || declared == byte[].class) {
      return (byte[]) value;
    }
    if (declared == int.class) {
      return encodeInt((int) value);
    }
    if (declared == String.class) {
      return ((String) value).getBytes(StandardCharsets.UTF_8);
    }
    Converter<Object, Object> converter = (Converter<Object, Object>) converters.get(declared);
    if (converter != null) {
      return toBytes(converter.data, converter.toData.apply(value));
    }
    if (isPassedByReference(declared)) {
      int remoteId = connection.remoteIdOf(value);
      // A proxy goes back to its own process as ~id, which is negative.
      return encodeInt(remoteId >= 0 ? ~remoteId : connection.export((Class<?>) declared, value));
    }
    return Json.encodeAs(declared, value);
  }

  /** Throws {@link BadFrameException} if the bytes are not a value of the declared type. */
  @SuppressWarnings("unchecked") // the converter matches the declared type
  @Nullable Object toObject(Type declared, byte @Nullable [] bytes) {
    if (declared == void.class) {
      return null;
    }
    if (bytes == null && declared instanceof Class<?> type && type.isPrimitive()) {
      throw new BadFrameException("a missing " + declared);
    }
    if (bytes == null || declared == byte[].class) {
      return bytes;
    }
    if (declared == int.class) {
      return decodeInt(bytes);
    }
    if (declared == String.class) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    Converter<Object, Object> converter = (Converter<Object, Object>) converters.get(declared);
    if (converter != null) {
      return converter.toObject.apply(Objects.requireNonNull(toObject(converter.data, bytes)));
    }
    if (isPassedByReference(declared)) {
      int objectId = decodeInt(bytes);
      return objectId >= 0
          ? connection.proxy((Class<?>) declared, objectId)
          : connection.exportedObject(~objectId);
    }
    return decodeJson(declared, bytes);
  }

  /** True for one of the labs' interfaces, whose objects stay in their own process. */
  private static boolean isPassedByReference(Type declared) {
    return declared instanceof Class<?> type
        && type.isInterface()
        && !type.isSealed()
        && !Json.isOfTheJdk(type);
  }

  static byte[] encodeInt(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  static int decodeInt(byte @Nullable [] bytes) {
    if (bytes == null || bytes.length != 4) {
      throw new BadFrameException("something other than a number where one was expected");
    }
    return ByteBuffer.wrap(bytes).getInt();
  }

  @SuppressWarnings("unchecked")
  <T> T decodeJson(Type type, byte @Nullable [] bytes) {
    if (bytes == null) {
      throw new BadFrameException("a missing " + type.getTypeName());
    }
    try {
      return (T) Json.decodeAs(type, bytes);
    } catch (IllegalArgumentException e) {
      throw new BadFrameException("an object that cannot be read: " + e.getMessage());
    }
  }

  // ---- Converters: each export method is followed by its inverse, which the other end runs

  private <T> int export(Class<T> contract, T object) {
    return connection.export(contract, object);
  }

  private <T> T proxy(Class<T> contract, int objectId) {
    return connection.proxy(contract, objectId);
  }

  private int[] exportEnds(List<ClientEnd> ends) {
    return ends.stream().mapToInt(end -> export(Transport.class, end.transport())).toArray();
  }

  private List<ClientEnd> toEnds(int[] objectIds) {
    return IntStream.of(objectIds)
        .mapToObj(id -> ClientEnd.over(proxy(Transport.class, id)))
        .toList();
  }

  private Disk export(Persister disk) {
    DiskMirror changes =
        new DiskMirror() {
          @Override
          public void saved(byte[] raftState) {
            disk.save(raftState, disk.readSnapshot());
          }

          @Override
          public void saved(byte[] raftState, byte[] newSnapshot) {
            disk.save(raftState, newSnapshot);
          }

          @Override
          public void appended(byte[] moreRaftState) {
            if (disk.raftStateSize() > MAX_STATE_BYTES - moreRaftState.length) {
              throw new BadFrameException(
                  "more than %,d bytes to its disk".formatted(MAX_STATE_BYTES));
            }
            disk.append(moreRaftState);
          }
        };
    return new Disk(disk.readRaftState(), disk.readSnapshot(), export(DiskMirror.class, changes));
  }

  private Persister toPersister(Disk disk) {
    return Persister.over(disk.raftState, disk.snapshot, proxy(DiskMirror.class, disk.changes));
  }

  private int export(ApplyChannel channel) {
    connection.onClose(channel::close);
    return export(ApplySink.class, channel::send);
  }

  /** Forwards one message at a time, so that Raft never runs ahead of its service. */
  private ApplyChannel toChannel(int objectId) {
    ApplySink service = proxy(ApplySink.class, objectId);
    ApplyChannel channel = new ApplyChannel();
    Thread.ofVirtual()
        .name("service")
        .start(() -> {
          try {
            Optional<ApplyMsg> next = channel.receive();
            while (next.isPresent()) {
              forward(next.get(), service);
              next = channel.receive();
            }
          } catch (InterruptedException _) {
            // The code under test has interrupted all threads that it could find.
          }
        });
    return channel;
  }

  /**
   * Forwards a message. A command that cannot be serialized is replaced with its class name, which
   * is enough because it cannot be one of the test's commands.
   */
  private static void forward(ApplyMsg message, ApplySink service) throws InterruptedException {
    try {
      service.take(message);
    } catch (IllegalArgumentException e) {
      if (!(message instanceof ApplyMsg.Command(Object command, int index))) {
        throw e;
      }
      service.take(new ApplyMsg.Command("an object of " + command.getClass(), index));
    }
  }

  private ReplicaIds export(Replica replica) {
    SortedMap<String, Integer> services = new TreeMap<>();
    for (Service service : replica.services()) {
      services.put(service.name(), connection.export(RemoteService.class, service));
    }
    return new ReplicaIds(
        services,
        replica.raft().map(raft -> export(RaftPeer.class, raft)).orElse(-1),
        export(Kill.class, replica.kill()::run));
  }

  private Replica toReplica(ReplicaIds ids) {
    List<Service> services =
        ids.services.entrySet().stream()
            .map(service ->
                Service.of(service.getKey(), proxy(RemoteService.class, service.getValue())))
            .toList();
    return new Replica(
        services,
        ids.raft < 0 ? Optional.empty() : Optional.of(proxy(RaftPeer.class, ids.raft)),
        proxy(Kill.class, ids.kill)::kill);
  }
}
