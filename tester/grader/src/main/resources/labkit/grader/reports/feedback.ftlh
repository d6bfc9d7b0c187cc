<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Feedback</title>
<style>
<#include "style.css" parse=false>
body { max-width: 900px; }
.cause { margin: 8px 0 14px; padding-left: 12px; border-left: 3px solid var(--wrong); }
td.name { white-space: nowrap; }
.first { font-size: 15px; font-weight: 650; }
</style>
</head>
<body>
<h1>Feedback for <bdi>${plain.line(name, 80)}</bdi></h1>
<div class="numbers"><span><b>${words.mark(result)}</b><#if result.points.present> points</#if></span><span>${words.inWords(result.status)}</span>
<#list result.parts as part><span><bdi>${plain.line(part.name, 40)}</bdi>: ${plain.number(part.points, 1)} of ${plain.number(part.of, 1)}</span></#list></div>
<#list result.why as why><p class="wrong"><bdi>${plain.line(why, 2000)}</bdi></p></#list>
<#list result.parts as part><#if plain.line(part.why, 2000)?has_content><p><b><bdi>${plain.line(part.name, 40)}</bdi></b>: <bdi>${plain.line(part.why, words.MAX_PART_REASON)}</bdi></p></#if></#list>

<#if unwritten?size gt 0>
<h2>Not implemented yet</h2>
<ul>
<#list unwritten as part><li><bdi>${plain.line(part, 200)}</bdi></li></#list>
</ul>
</#if>

<#if causes?size gt 0>
<h2>What went wrong</h2>
<#list causes as cause>
<#assign example = cause.exampleForStudent, firstWrong = words.firstWrong(example.failure, 2000)>
<div class="cause">
<#if firstWrong?has_content>
<div class="first">First violation: <bdi>${firstWrong}</bdi></div>
<div>Later in the same run, ${words.kind(example.failure.kind)}:</div>
<#else>
<div class="first">${words.kind(example.failure.kind)?cap_first}:</div>
</#if>
<pre>${words.reason(example.failure, 2000)}</pre>
<#assign runs>${cause.runs} run<#if cause.runs != 1>s</#if></#assign>
<#if cause.tests?size lte 6>
<div>Seen in <bdi>${cause.tests?join(", ")}</bdi>: ${runs}.</div>
<#else>
<details><summary>Seen in ${cause.tests?size} tests: ${runs}</summary><bdi>${cause.tests?join(", ")}</bdi></details>
</#if>
<#if example.replay?has_content>
<div>To reproduce it, run <code>${example.replay}</code></div>
<#else>
<div class="faint">No public seed is known to reproduce this failure. To look for one, run these tests with <code>SEEDS=1-1000</code>.</div>
</#if>
</div>
</#list>
</#if>

<#if failed?size gt 0>
<h2>Failed tests</h2>
<table>
<tr><th>test</th><th class="number">runs passed</th><th class="number">points</th></tr>
<#list failed as test>
<tr><td><bdi>${plain.line(test.name, 80)}</bdi></td><td class="number">${test.passed} of ${test.seeds}<#if test.notRun gt 0>, ${test.notRun} not run</#if></td><td class="number">${plain.number(test.points, 1)} of ${plain.number(test.of, 1)}</td></tr>
</#list>
</table>
</#if>

<#if result.skipped?size gt 0>
<h2>Runs that did not apply</h2>
<p>In these runs the test could not set up the situation it checks. They count as neither passed nor failed.</p>
<table>
<tr><th>test</th><th class="number">runs</th><th>reason</th></tr>
<#list result.skipped as runs>
<tr><td class="name"><bdi>${plain.line(runs.test, 80)}</bdi></td><td class="number">${runs.count}</td><td><bdi>${plain.line(runs.reason, 400)}</bdi></td></tr>
</#list>
</table>
</#if>

<#assign passed = result.tests?filter(test -> test.hasPassed)>
<#if passed?size gt 0>
<h2>Passed tests</h2>
<p><bdi>${passed?map(test -> plain.line(test.name, 80))?join(", ")}</bdi></p>
</#if>
<#if notes?size gt 0>
<h2>Notes on your submission</h2>
<ul>
<#list notes as note><li><bdi>${note}</bdi></li></#list>
</ul>
</#if>
<p class="faint" id="version">Kit version: <bdi>${plain.line(kitVersion, 40)}</bdi></p>
</body>
</html>
