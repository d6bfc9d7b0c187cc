# The image that PrairieLearn starts for each submission: docker build -t NAME . && docker push NAME
# It contains the reference solution and the key of the hidden seeds: push it only to a private repository.
FROM eclipse-temurin:25-jdk
COPY kit /grader/kit
COPY grade.sh plan.json plan.json.key /grader/
# Compiles the tests, so that no submission waits for them.
RUN sh /grader/kit/build/grade check --isolation none /grader/kit/src/main/java
# What a submission may read is staged for it; this is not.
RUN chmod -R go-rwx /grader
