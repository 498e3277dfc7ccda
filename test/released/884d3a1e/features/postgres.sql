CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('1533ae55-9312-44e7-9df5-692ad2a8cd43', '9fe80da3-e0e0-47ed-b489-9a0e34b1bef5', 1799426860934, 'past-succeeded', 'Succeeded', '{"uid":"9fe80da3-e0e0-47ed-b489-9a0e34b1bef5","workflow":"past-succeeded","shape":"add → square","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2027-01-08T16:47:40Z","duration":"571ms","finishedAt":"2027-01-08T16:47:40Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"result":9,"cost":{"slotSeconds":{"running":0.057,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.046,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.011,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":0.48},{"path":"spec.chain[1]","task":"square","seconds":0.04}],"resultTaskId":"9fe80da3-e0e0-8000-8000-000000000000","spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('1533ae55-9312-44e7-9df5-692ad2a8cd43', 'a4d3f067-335d-46ad-9add-c85b0bca126f', 1799426861090, 'past-failed', 'Failed', '{"uid":"a4d3f067-335d-46ad-9add-c85b0bca126f","workflow":"past-failed","shape":"fail","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2027-01-08T16:47:41Z","duration":"56ms","finishedAt":"2027-01-08T16:47:41Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.022,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.022,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"a4d3f067-335d-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_schedule ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_template ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
