CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('1d3c38b0-e537-4805-825c-20d1adb56928', '61b45a11-4c31-4483-9144-c87d2c8e25ae', 1798597475006, 'past-succeeded', 'Succeeded', '{"uid":"61b45a11-4c31-4483-9144-c87d2c8e25ae","workflow":"past-succeeded","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2026-12-30T02:24:31Z","duration":"3.8s","finishedAt":"2026-12-30T02:24:35Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.398,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.326,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.072,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":3.46},{"path":"spec.chain[1]","task":"square","seconds":0.21}],"spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('1d3c38b0-e537-4805-825c-20d1adb56928', 'a05bce00-386a-4686-8135-f150ca502070', 1798597475906, 'past-failed', 'Failed', '{"uid":"a05bce00-386a-4686-8135-f150ca502070","workflow":"past-failed","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2026-12-30T02:24:35Z","duration":"351ms","finishedAt":"2026-12-30T02:24:35Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.099,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.099,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"a05bce00-386a-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.29}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
