CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('6c34b171-c1f1-4b4b-86e6-89efef873741', 'ca25c321-656e-4d21-9d0d-d1f38d95ec5f', 1799144904305, 'past-succeeded', 'Succeeded', '{"uid":"ca25c321-656e-4d21-9d0d-d1f38d95ec5f","workflow":"past-succeeded","shape":"add → square","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2027-01-05T10:28:24Z","duration":"136ms","finishedAt":"2027-01-05T10:28:24Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"result":9,"cost":{"slotSeconds":{"running":0.015,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.013,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.002,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":0.12},{"path":"spec.chain[1]","task":"square","seconds":0.01}],"resultTaskId":"ca25c321-656e-8000-8000-000000000000","spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('6c34b171-c1f1-4b4b-86e6-89efef873741', 'c8d38ffd-6335-445b-b3a0-1dbf82bec352', 1799144904426, 'past-failed', 'Failed', '{"uid":"c8d38ffd-6335-445b-b3a0-1dbf82bec352","workflow":"past-failed","shape":"fail","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2027-01-05T10:28:24Z","duration":"28ms","finishedAt":"2027-01-05T10:28:24Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.008,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.008,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"c8d38ffd-6335-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.02}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_schedule ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_template ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
