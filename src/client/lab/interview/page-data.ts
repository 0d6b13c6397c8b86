import type { InterviewSkill } from '../../../domain/course/lesson.ts';
import type { FactItem } from '../../../lab/challenge/brief-facts.ts';
import type { ChallengePage } from '../challenge/page-data.ts';

export interface LessonToReread {
  title: string;
  href: string;
  /** Without one, the lesson teaches this design. */
  skill?: InterviewSkill;
}

/** What the page of a mock interview gives its script. */
export interface InterviewPage extends ChallengePage {
  /** The address of the same challenge without a clock. */
  challengeUrl: string;
  traffic: FactItem[];
  /** For each stage: what a brief would say about its scenarios. */
  stageFacts: FactItem[][];
  lessons: LessonToReread[];
}
