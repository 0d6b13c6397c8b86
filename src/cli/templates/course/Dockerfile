# An image for `grade`: see "Grade in a container" in the guide's first-grades.md. Keep it private: it has the solutions.
FROM node:26
WORKDIR /course
COPY . .
# Any user can grade, whichever permissions the files had on your computer.
RUN npm ci && chmod -R a+rX .
ENV PATH=/course/node_modules/.bin:$PATH
USER 1000:1000
