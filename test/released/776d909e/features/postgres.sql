CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('33ce0719-8212-4490-b6c3-522e72fad90a', '6c70d25d-48b5-4b84-80b6-5784dcd27e1c', 1798507628196, 'past-succeeded', 'Succeeded', '{"uid":"6c70d25d-48b5-4b84-80b6-5784dcd27e1c","workflow":"past-succeeded","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2026-12-29T01:27:06Z","duration":"1.8s","finishedAt":"2026-12-29T01:27:08Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.147,"idle":0},"steps":[{"step":1,"task":"add","slotSeconds":{"running":0.097,"idle":0}},{"step":2,"task":"square","slotSeconds":{"running":0.05,"idle":0}}]}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":1.62},{"path":"spec.chain[1]","task":"square","seconds":0.2}],"spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('33ce0719-8212-4490-b6c3-522e72fad90a', '79f06ad9-ad98-4620-8453-51ad2de720c9', 1798507628509, 'past-failed', 'Failed', '{"uid":"79f06ad9-ad98-4620-8453-51ad2de720c9","workflow":"past-failed","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2026-12-29T01:27:08Z","duration":"141ms","finishedAt":"2026-12-29T01:27:08Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{},"cost":{"slotSeconds":{"running":0.037,"idle":0},"steps":[{"step":0,"task":"fail","slotSeconds":{"running":0.037,"idle":0}}]}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"79f06ad9-ad98-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.12}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
