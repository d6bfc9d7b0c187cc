package labkit.processes;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.RemoteService;
import labrpc.Service;
import labrpc.Transport;
import labrpc.json.Json;
import org.jspecify.annotations.Nullable;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.Persister;
import raft.RaftPeer;

/**
 * Turns arguments and results of calls between processes into bytes and back. Data travels as by
 * {@link Json}, and bytes as they are. Of an object with an interface of a contract only its number
 * travels; the other side gets a proxy. The few classes that are none of these have a {@link Form}.
 */
final class Values {

  /** How objects of a class travel: as data of another class. */
  private record Form<T, D>(Class<D> data, Function<T, D> toData, Function<D, T> toObject) {}

  /** A disk: its content, and the number of the object that gets the changes. */
  private record Disk(byte[] raftState, byte[] snapshot, int changes) {}

  /** A server: the numbers of its services by name, of its Raft (-1: none), and of its kill(). */
  private record Parts(SortedMap<String, Integer> services, int raft, int kill) {}

  private interface Kill {
    void kill();
  }

  /** The service of Lab 3, which takes what its Raft applies. */
  private interface Applied {
    void take(ApplyMsg message) throws InterruptedException;
  }

  /** No correct Raft state in a test is as large as this. */
  private static final int LARGEST_STATE = 256 << 20;

  private final Connection connection;

  /** By the name of the declared type. */
  private final Map<String, Form<?, ?>> forms =
      Map.of(
          "labrpc.ClientEnd",
          new Form<>(Transport.class, ClientEnd::transport, ClientEnd::over),
          "java.util.List<labrpc.ClientEnd>",
          new Form<List<ClientEnd>, int[]>(
              int[].class,
              ends ->
                  ends.stream().mapToInt(end -> export(Transport.class, end.transport())).toArray(),
              numbers ->
                  IntStream.of(numbers)
                      .mapToObj(number -> ClientEnd.over(proxy(Transport.class, number)))
                      .toList()),
          "raft.Persister",
          new Form<>(Disk.class, this::export, this::disk),
          "raft.ApplyChannel",
          new Form<>(Integer.class, this::export, this::channel),
          "labkit.cluster.ServerFactory$Replica",
          new Form<>(Parts.class, this::export, this::replica));

  Values(Connection connection) {
    this.connection = connection;
  }

  /**
   * Turns data of the first calls into bytes and back. The JVM links much of the code for that when
   * it runs for the first time, and a server that starts would wait for it.
   */
  static void prepare() {
    for (Object first :
        List.of(
            new Node.Program("", "", "", new byte[0], List.of(""), Set.of(""), false),
            new Disk(new byte[0], new byte[0], 0),
            new Parts(new TreeMap<>(Map.of("", 0)), 0, 0))) {
      Object _ = Json.decode(Json.encode(first), first.getClass());
    }
  }

  @SuppressWarnings("unchecked") // the form is that of the declared type
  byte @Nullable [] toBytes(Type declared, @Nullable Object value) {
    if (value == null || declared == byte[].class) {
      return (byte[]) value;
    }
    if (declared == int.class) {
      return ofNumber((int) value);
    }
    if (declared == String.class) {
      return ((String) value).getBytes(StandardCharsets.UTF_8);
    }
    Form<Object, Object> form = (Form<Object, Object>) forms.get(declared.getTypeName());
    if (form != null) {
      return toBytes(form.data, form.toData.apply(value));
    }
    if (isReferredTo(declared)) {
      int there = connection.numberOf(value);
      return ofNumber(there >= 0 ? ~there : connection.export((Class<?>) declared, value));
    }
    return Json.encodeAs(declared, value);
  }

  /**
   * Reads a value of a declared type.
   *
   * @throws BadFrameException if the bytes are none
   */
  @SuppressWarnings("unchecked") // the form is that of the declared type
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
      return toNumber(bytes);
    }
    if (declared == String.class) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    Form<Object, Object> form = (Form<Object, Object>) forms.get(declared.getTypeName());
    if (form != null) {
      return form.toObject.apply(Objects.requireNonNull(toObject(form.data, bytes)));
    }
    if (isReferredTo(declared)) {
      int number = toNumber(bytes);
      return number >= 0
          ? connection.proxy((Class<?>) declared, number)
          : connection.exported(~number);
    }
    return read(declared, bytes);
  }

  /** Whether it is an interface of a contract, whose objects stay where they are. */
  private static boolean isReferredTo(Type declared) {
    return declared instanceof Class<?> type
        && type.isInterface()
        && !type.isSealed()
        && !Json.isOfTheJdk(type);
  }

  /** Numbers and texts are most of what travels, so they need no JSON. */
  static byte[] ofNumber(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  static int toNumber(byte @Nullable [] bytes) {
    if (bytes == null || bytes.length != 4) {
      throw new BadFrameException("something other than a number where one was expected");
    }
    return ByteBuffer.wrap(bytes).getInt();
  }

  /** Reads data that is never null. */
  @SuppressWarnings("unchecked")
  <T> T read(Type type, byte @Nullable [] bytes) {
    if (bytes == null) {
      throw new BadFrameException("a missing " + type.getTypeName());
    }
    try {
      return (T) Json.decodeAs(type, bytes);
    } catch (IllegalArgumentException e) {
      throw new BadFrameException("an object that cannot be read: " + e.getMessage());
    }
  }

  // ---- the forms: first how an object leaves its process, then what the other one gets

  private <T> int export(Class<T> face, T object) {
    return connection.export(face, object);
  }

  private <T> T proxy(Class<T> face, int number) {
    return connection.proxy(face, number);
  }

  private Disk export(Persister disk) {
    Persister.Sink changes =
        new Persister.Sink() {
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
            if (disk.raftStateSize() > LARGEST_STATE - moreRaftState.length) {
              throw new BadFrameException(
                  "more than %,d bytes to its disk".formatted(LARGEST_STATE));
            }
            disk.append(moreRaftState);
          }
        };
    return new Disk(
        disk.readRaftState(), disk.readSnapshot(), export(Persister.Sink.class, changes));
  }

  private Persister disk(Disk disk) {
    return Persister.over(disk.raftState, disk.snapshot, proxy(Persister.Sink.class, disk.changes));
  }

  private int export(ApplyChannel channel) {
    connection.atEnd(channel::close);
    return export(Applied.class, channel::send);
  }

  /** A Raft never runs ahead of its service: the next message waits until the last one is taken. */
  private ApplyChannel channel(int number) {
    Applied service = proxy(Applied.class, number);
    ApplyChannel channel = new ApplyChannel();
    Thread.ofVirtual()
        .name("service")
        .start(() -> {
          try {
            Optional<ApplyMsg> next = channel.receive();
            while (next.isPresent()) {
              send(next.get(), service);
              next = channel.receive();
            }
          } catch (InterruptedException _) {
            // The code under test has interrupted all threads that it could find.
          }
        });
    return channel;
  }

  /** A command that cannot travel is not the test's, so the name of its class is enough. */
  private static void send(ApplyMsg message, Applied service) throws InterruptedException {
    try {
      service.take(message);
    } catch (IllegalArgumentException e) {
      if (!(message instanceof ApplyMsg.Command(Object command, int index))) {
        throw e;
      }
      service.take(new ApplyMsg.Command("an object of " + command.getClass(), index));
    }
  }

  private Parts export(Replica replica) {
    SortedMap<String, Integer> services = new TreeMap<>();
    for (Service service : replica.services()) {
      services.put(service.name(), connection.export(RemoteService.class, service));
    }
    return new Parts(
        services,
        replica.raft().map(raft -> export(RaftPeer.class, raft)).orElse(-1),
        export(Kill.class, replica.kill()::run));
  }

  private Replica replica(Parts parts) {
    List<Service> services =
        parts.services.entrySet().stream()
            .map(service ->
                Service.of(service.getKey(), proxy(RemoteService.class, service.getValue())))
            .toList();
    return new Replica(
        services,
        parts.raft < 0 ? Optional.empty() : Optional.of(proxy(RaftPeer.class, parts.raft)),
        proxy(Kill.class, parts.kill)::kill);
  }
}
