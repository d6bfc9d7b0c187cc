package simulated;

import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Stack;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** Two threads increment a counter with a separate read and write, in several styles. */
public final class LostUpdates {

  private static final class Counter extends AtomicInteger {}

  private interface Increment {
    void run() throws Throwable;
  }

  private volatile int count;

  private LostUpdates() {}

  /** The final value of the counter, which is 1 if an update was lost. */
  @SuppressWarnings("JdkObsolete") // solutions use these classes too
  public static int count(String style) throws Throwable {
    LostUpdates it = new LostUpdates();
    VarHandle field = MethodHandles.lookup().findVarHandle(LostUpdates.class, "count", int.class);
    AtomicIntegerArray array = new AtomicIntegerArray(1);
    Counter counter = new Counter();
    int[] elements = new int[1];
    StringBuffer buffer = new StringBuffer();
    Stack<Object> stack = new Stack<>();
    Increment increment =
        switch (style) {
          case "VarHandle" -> () -> field.setVolatile(it, (int) field.getVolatile(it) + 1);
          case "array VarHandle" -> {
            VarHandle element = MethodHandles.arrayElementVarHandle(int[].class);
            yield () -> element.setRelease(elements, 0, (int) element.getAcquire(elements, 0) + 1);
          }
          case "MethodHandle" -> {
            MethodHandle get = field.toMethodHandle(VarHandle.AccessMode.GET_VOLATILE);
            MethodHandle set = field.toMethodHandle(VarHandle.AccessMode.SET_VOLATILE);
            yield () -> set.invoke(it, (int) get.invoke(it) + 1);
          }
          case "field updater" -> {
            var updater = AtomicIntegerFieldUpdater.newUpdater(LostUpdates.class, "count");
            yield () -> updater.set(it, updater.get(it) + 1);
          }
          case "atomic array" -> () -> array.set(0, array.get(0) + 1);
          case "subclass" -> () -> counter.set(counter.get() + 1);
          case "method reference" -> {
            IntSupplier get = counter::get;
            IntConsumer set = counter::set;
            yield () -> set.accept(get.getAsInt() + 1);
          }
          case "lock reference" -> {
            Lock lock = new ReentrantLock();
            Runnable acquire = lock::lock;
            Runnable release = lock::unlock;
            yield () -> {
              int read = elements[0]; // too early
              acquire.run();
              elements[0] = read + 1;
              release.run();
            };
          }
          case "StringBuffer" -> () -> buffer.setLength(buffer.length() + 1);
          case "Stack" -> () -> stack.setSize(stack.size() + 1);
          default -> throw new IllegalArgumentException(style);
        };
    twice(increment);
    return it.count + array.get(0) + counter.get() + elements[0] + buffer.length() + stack.size();
  }

  /** Whether a thread's increment ever comes between two reads through a method reference. */
  public static boolean changesBetweenGetterCalls() throws Throwable {
    AtomicInteger counter = new AtomicInteger();
    IntSupplier get = counter::get;
    boolean[] hasChanged = {false};
    twice(() -> {
      int first = get.getAsInt();
      int second = get.getAsInt();
      hasChanged[0] |= first != second;
      counter.incrementAndGet();
    });
    return hasChanged[0];
  }

  /** The virtual time that it takes to write a large state one byte at a time, under a lock. */
  public static synchronized long nanosToWriteBytes(int count) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      bytes.write(i);
    }
    return System.nanoTime() - start;
  }

  private static void twice(Increment increment) throws InterruptedException {
    Runnable task =
        () -> {
          try {
            increment.run();
          } catch (Throwable e) {
            throw new IllegalStateException(e);
          }
        };
    Thread one = Thread.startVirtualThread(task);
    Thread other = Thread.startVirtualThread(task);
    one.join();
    other.join();
  }
}
