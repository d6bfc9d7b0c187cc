package labkit.explain.fields;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.simulator.fields.RunningThread;
import org.jspecify.annotations.Nullable;

/**
 * Works out which RPC a thread is dealing with. That is plain for a handler's own thread. Any other
 * thread, such as an event loop, deals with an RPC while a method on its stack has that RPC's
 * request or reply object in hand.
 */
@SuppressWarnings("ReferenceEquality")
final class RpcContexts {

  private static final int MAX_THREADS_AND_RPCS = 10_000;
  private static final int MAX_MESSAGES = 256;

  private record Rpc(long number, String handler, Caller from, int to) {

    static Rpc of(Event.Sent sent) {
      String handler = sent.method().substring(sent.method().lastIndexOf('.') + 1);
      return new Rpc(sent.rpc(), handler, sent.from(), sent.to());
    }

    String describeRequest() {
      return "handling " + handler + " #" + number + " from " + from;
    }

    String describeReply() {
      return "after S" + to + "'s reply to " + handler + " #" + number;
    }
  }

  private record Message(Object object, String phrase) {}

  private static final class Context {
    final Map<String, String> phrasesByMethod = new HashMap<>();
    int client = Caller.TESTER;
    @Nullable Rpc lastSent;
    @Nullable Message lastReply;
    @Nullable Rpc served;
    boolean hasEnteredHandler;
  }

  private final Map<Integer, Context> threads = boundedMap();
  private final Map<Long, Rpc> undelivered = boundedMap();

  /** Newest first. */
  private final Deque<Message> messages = new ArrayDeque<>();

  private static <K, V> Map<K, V> boundedMap() {
    return new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true) {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > MAX_THREADS_AND_RPCS;
      }
    };
  }

  private Context contextOf(RunningThread thread) {
    return threads.computeIfAbsent(thread.number(), _ -> new Context());
  }

  void onEvent(Event event, RunningThread thread) {
    if (event instanceof Event.Sent sent) {
      Rpc rpc = Rpc.of(sent);
      undelivered.put(rpc.number, rpc);
      contextOf(thread).lastSent = rpc;
    } else if (event instanceof Event.Delivered delivered) {
      contextOf(thread).served = undelivered.remove(delivered.rpc());
    } else if (event instanceof Event.Redelivered again) {
      contextOf(thread).served = Rpc.of(again.copy());
    } else if (event instanceof Event.Answered) {
      threads.remove(thread.number());
    } else if (event instanceof Event.Called called) {
      contextOf(thread).client = called.client();
    } else if (event instanceof Event.Returned) {
      contextOf(thread).client = Caller.TESTER;
    }
  }

  void onEnter(String method, RunningThread thread) {
    contextOf(thread).phrasesByMethod.remove(method);
  }

  /** Returns the RPC's number if this is the start of its handler. */
  OptionalLong onMessage(Object object, String method, RunningThread thread) {
    Context context = contextOf(thread);
    Rpc served = context.served;
    if (served != null
        && !context.hasEnteredHandler
        && method.contains("." + served.handler + "(")) {
      context.hasEnteredHandler = true;
      remember(new Message(object, served.describeRequest()));
      return OptionalLong.of(served.number);
    }
    for (Message message : messages) {
      if (message.object == object) {
        context.phrasesByMethod.put(method, message.phrase);
        break;
      }
    }
    return OptionalLong.empty();
  }

  void onCallResult(Optional<?> reply, RunningThread thread) {
    Context context = contextOf(thread);
    context.phrasesByMethod.clear(); // a retry loop has moved on from its previous reply
    Rpc sent = context.lastSent;
    if (sent != null && reply.isPresent()) {
      context.lastReply = new Message(reply.get(), sent.describeReply());
      remember(context.lastReply);
    }
  }

  /** Counts only for the caller's thread, because an event loop's method outlives each reply. */
  void onReply(Object object, String method, RunningThread thread) {
    Context context = contextOf(thread);
    if (context.lastReply != null && context.lastReply.object == object) {
      context.phrasesByMethod.put(method, context.lastReply.phrase);
    }
  }

  private void remember(Message message) {
    messages.addFirst(message);
    if (messages.size() > MAX_MESSAGES) {
      messages.removeLast();
    }
  }

  /** The thread's server, or else the client whose operation it is running. */
  Caller actor(RunningThread thread) {
    return thread.server().isPresent()
        ? Caller.server(thread.server().getAsInt())
        : Caller.client(contextOf(thread).client);
  }

  /** Empty if the thread is not known to be dealing with an RPC. */
  String describe(RunningThread thread, List<StackFrame> stack) {
    Context context = contextOf(thread);
    for (int i = 0; i < stack.size() && !context.phrasesByMethod.isEmpty(); i++) {
      StackFrame frame = stack.get(i);
      String phrase =
          context.phrasesByMethod.get(
              frame.getClassName() + "." + frame.getMethodName() + frame.getDescriptor());
      if (phrase != null) {
        return phrase;
      }
    }
    return context.served == null ? "" : context.served.describeRequest();
  }
}
