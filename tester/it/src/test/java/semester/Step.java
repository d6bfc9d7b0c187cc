package semester;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * A step of the semester, which runs on first use. If it fails, so does every test that needs it.
 */
final class Step<T> {

  private final FutureTask<T> task;

  Step(Callable<T> work) {
    task = new FutureTask<>(work);
  }

  T get() {
    task.run(); // does nothing the second time
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    } catch (InterruptedException e) {
      throw new IllegalStateException("unexpected interrupt", e);
    }
  }
}
