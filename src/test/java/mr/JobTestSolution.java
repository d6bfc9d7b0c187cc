package mr;

/** The solution that Lab 1's tests run. */
abstract class JobTestSolution {

  JobCoordinator.Factory coordinator() {
    return Coordinator::new;
  }

  JobWorker.Factory worker() {
    return Worker::new;
  }
}
