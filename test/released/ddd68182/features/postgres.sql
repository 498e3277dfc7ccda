CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('3f901466-00d6-4e87-8ce9-f705bb28b086', 'bd71bff6-9991-4bd0-a5e9-fe50314aa121', 1799075530977, 'past-succeeded', 'Succeeded', '{"uid":"bd71bff6-9991-4bd0-a5e9-fe50314aa121","workflow":"past-succeeded","shape":"add → square","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2027-01-04T15:12:10Z","duration":"290ms","finishedAt":"2027-01-04T15:12:10Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.04,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.025,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.015,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":0.26},{"path":"spec.chain[1]","task":"square","seconds":0.02}],"spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('3f901466-00d6-4e87-8ce9-f705bb28b086', 'f2d9a080-dc50-49cb-9393-7dcea69303f4', 1799075531098, 'past-failed', 'Failed', '{"uid":"f2d9a080-dc50-49cb-9393-7dcea69303f4","workflow":"past-failed","shape":"fail","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2027-01-04T15:12:11Z","duration":"50ms","finishedAt":"2027-01-04T15:12:11Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.018,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.018,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"f2d9a080-dc50-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.04}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
