CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('05aec96e-35eb-45d2-a903-827033658c6d', 'c9451796-a7f7-4100-be9a-d5213fd13452', 1799541662000, 'past-succeeded', 'Succeeded', '{"uid":"c9451796-a7f7-4100-be9a-d5213fd13452","workflow":"past-succeeded","shape":"add → square","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2027-01-10T00:41:00Z","duration":"1.5s","finishedAt":"2027-01-10T00:41:02Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"result":9,"cost":{"slotSeconds":{"running":0.218,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.157,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.061,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":1.26},{"path":"spec.chain[1]","task":"square","seconds":0.15}],"resultTaskId":"c9451796-a7f7-8000-8000-000000000000","spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('05aec96e-35eb-45d2-a903-827033658c6d', 'dc051ea8-6be9-4b5c-98d8-0a5b550ccb5b', 1799541662299, 'past-failed', 'Failed', '{"uid":"dc051ea8-6be9-4b5c-98d8-0a5b550ccb5b","workflow":"past-failed","shape":"fail","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2027-01-10T00:41:02Z","duration":"135ms","finishedAt":"2027-01-10T00:41:02Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.042,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.042,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"dc051ea8-6be9-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.07}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_schedule ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:schedule|arpeggio.dev/cron-workflow)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_template ON public.arpeggio_past_runs USING btree (namespace_uid, "left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253), ended_at_ms DESC, uid DESC) WHERE ("left"("substring"(summary, '"(?:template)":"([^"]*)"'::text), 253) IS NOT NULL);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
