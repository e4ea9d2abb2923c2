// npm install express@4
import express, { Router } from "express";
import visit from "./support/visit.cjs";

const router = Router().get("/health", (req, res) => res.send(req.baseUrl));
await visit(express().use("/api", router), ["/api/health"]);
